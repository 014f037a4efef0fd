package report

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestDetailsOfAField(t *testing.T) {
	const details = `A/other
  .x:
    - other
A/a
  .w:
      .x:
  .x:
      - item

    -
    +   a long
        … line
      …
    and 2 more changed lines
  .y: 1 -> 2
`
	want := []diff.Line{
		{Sign: " ", Text: "- item"}, {Sign: " "}, {Sign: "-"}, {Sign: "+", Text: "  a long line"}, {Sign: " ", Text: "…"},
		{Sign: " ", Text: "and 2 more changed lines"},
	}
	if diff := cmp.Diff(want, detailsOf(details, "A/a", ".x")); diff != "" {
		t.Error(diff)
	}
	if lines := detailsOf(details, "A/other", ".w"); lines != nil {
		t.Errorf("an object gets the lines of the next one: %v", lines)
	}
}

func TestEachObjectHasTheLinesOfARepeatedDiff(t *testing.T) {
	const details = "A/a\n  .x:\n      a\n      b\n    - c\n    + d\n      e\nA/b\n  .y: as shown for A/a at .x\n"
	at := func(entry, digest string) map[string]any {
		elided := `"(9.0 KiB, sha256:` + digest + `)"`
		return map[string]any{
			"objects": texts{"A/a": `{"x":` + elided + "}", "A/b": `{"y":` + elided + "}"},
			"changes": texts{"A/a": entry, "A/b": entry},
			"details": details,
		}
	}
	r := planOf(t, []string{"update"}, map[string]any{
		"before": at("created (1)", "0123456789abcdef"),
		"after":  at("updated (2)", "fedcba9876543210"),
	})

	const want = "update A/a\n.x  a  b -c +d  e\nupdate A/b\n.y  a  b -c +d  e"
	if diff := cmp.Diff(want, described(r.Components[0])); diff != "" {
		t.Error(diff)
	}
}
