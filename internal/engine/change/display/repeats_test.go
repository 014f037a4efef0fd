package display

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestDetailsPrintARepeatedDiffOnce(t *testing.T) {
	const before, after = "a\n\nb\nc\n", "a\n\nx\nc\n"
	objects := func(text string) map[string]string {
		object := `{"x":` + diff.JSON(fields.Elide(text)) + "}"
		return map[string]string{"A/a": object, "A/b": object}
	}
	c := overview.Change{
		Before:    objects(before),
		After:     objects(after),
		LongTexts: fields.LongTexts{fields.Elide(before): before, fields.Elide(after): after},
		Privacy:   func(string) diff.Privacy { return diff.Privacy{} },
	}

	const want = "A/a\n  .x:\n      a\n\n    - b\n    + x\n      c\nA/b\n  .x: as shown for A/a\n"
	for name, got := range map[string]string{"details": Details(c, false), "brief details": BriefDetails(c)} {
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
