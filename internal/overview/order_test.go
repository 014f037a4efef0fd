package overview

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestOrder(t *testing.T) {
	c := complete(t, Change{}, diff.Privacy{})
	order := c.OrderOf([]Write{{"ConfigMap/shop/a", 4, 0}, {web, 4, 0}, {"Job.batch/shop/migrate", 2, 2}, {"Secret/other/b", 1, 2}}, 5)
	want := Order{
		"wave 1 of 5: Secret other/b (deleted after wave 2)", "wave 2 of 5: Job migrate (then deleted)", "wave 4 of 5: Deployment web, ConfigMap a",
	}
	if diff := cmp.Diff(want, order); diff != "" {
		t.Error(diff)
	}
}

func TestAllPartsTogetherKeepTheLimit(t *testing.T) {
	lines := slices.Concat(slices.Repeat([]string{"Line: a"}, 9), slices.Repeat([]string{"Part:", "  a", "  b", "  c"}, 7))
	got := shortenSections(lines, maxLines-1)
	if text := strings.Join(got, "\n"); len(got) >= maxLines || strings.Count(text, "Part:") != 7 || strings.Count(text, "and 2 more") != 7 {
		t.Errorf("got %d lines:\n%s", len(got), text)
	}
}
