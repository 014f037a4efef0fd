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
	if diff := cmp.Diff(want, Details(c, false)); diff != "" {
		t.Error(diff)
	}

	// The report gets the lines for each object.
	lines := []diff.Line{{Sign: " ", Text: "a"}, {Sign: " "}, {Sign: "-", Text: "b"}, {Sign: "+", Text: "x"}, {Sign: " ", Text: "c"}}
	fields := FieldFacts(c, func(string) bool { return false }, false).Fields
	for key := range c.After {
		if diff := cmp.Diff(lines, fields[key][0].Lines); diff != "" {
			t.Errorf("%s: %s", key, diff)
		}
	}
}
