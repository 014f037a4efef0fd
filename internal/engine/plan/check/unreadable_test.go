package check

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestPresumedAction(t *testing.T) {
	for name, c := range map[string]struct {
		item    *record.Item
		drifted bool
		want    decide.Action
	}{
		"a new object":             {want: decide.Create},
		"one that was never sent":  {item: &record.Item{}, want: decide.Create},
		"an unchanged one":         {item: &record.Item{Planned: "{}", Digest: "new"}, want: decide.Keep},
		"one that is written once": {item: &record.Item{Planned: "{}", Digest: record.CreateOnceDigest}, want: decide.Keep},
		"a changed one":            {item: &record.Item{Planned: "{}", Digest: "old"}, want: decide.Update},
		"a drifted one":            {item: &record.Item{Planned: "{}", Digest: "new"}, drifted: true, want: decide.Update},
	} {
		if got := presumedAction(&decide.Change{Want: &component.Want{Digest: "new"}, Recorded: c.item, Drifted: c.drifted}); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
