package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhichUnreadableObjectsAnApplyLeavesUnread(t *testing.T) {
	for name, c := range map[string]struct {
		action        decide.Action
		stopped, want bool
	}{
		"an unchanged one in a stop":   {decide.Keep, true, true},
		"an awaited one in a stop":     {decide.Await, true, true},
		"no changed one":               {decide.Update, true, false},
		"none while the operator runs": {decide.Keep, false, false},
	} {
		var r rollout
		r.component.Stopped = c.stopped
		if got := r.leavesUnread(testchange.Of(c.action, database, testchange.Unreadable)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
