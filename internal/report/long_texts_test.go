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
