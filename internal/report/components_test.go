package report

import (
	"fmt"
	"strings"
	"testing"
)

// expectInOrder fails unless a text contains all parts, one after the other.
func expectInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		_, rest, found = strings.Cut(rest, part)
		if !found {
			t.Fatalf("%q is missing or comes too early:\n%s", part, text)
		}
	}
}

func changed(name, action string, o Object) Component {
	return Component{Resource: Resource{Address: "component." + name, Action: action}, Overview: []string{"Overview"}, Objects: []Object{o}}
}

func TestMessagesComeFirstAndAreUnfolded(t *testing.T) {
	r := &Report{
		Components: []Component{changed("web", "update", Object{ID: "A/a", Action: "update"})},
		Messages:   []Message{{Severity: "warning", Summary: "Drift", Detail: "The field."}, {Severity: "error", Summary: "Refusal", Detail: "The cause."}},
	}
	for _, text := range []string{r.Markdown(CommentLimit), page(t, r)} {
		expectInOrder(t, text, "The plan failed.", " open><summary>", "The cause.", " open><summary>", "The field.", "component.web")
		if strings.Count(text, "component.web") != 1 || strings.Contains(text, "<summary>Objects") {
			t.Errorf("one component needs no table of components, and no folded objects:\n%s", text)
		}
	}
}

func TestSeveralComponentsAreSortedByDanger(t *testing.T) {
	r := &Report{
		Components: []Component{
			changed("new", "create", Object{ID: "A/a", Action: "create"}),
			changed("restarted", "update", Object{ID: "A/b", Action: "update", Restarts: "2 pods"}),
			changed("pruned", "update", Object{ID: "A/c", Action: "delete"}),
			changed("warned", "update", Object{ID: "A/d", Action: "update"}),
			changed("gone", "delete", Object{ID: "A/e", Action: "delete"}),
		},
		Messages: []Message{{Severity: "warning", Summary: "Drift", Address: "component.warned"}, {Severity: "warning", Summary: "Other"}},
	}
	markdown, html := r.Markdown(CommentLimit), page(t, r)
	expectInOrder(t, markdown, "`component.warned` | 1&nbsp;to&nbsp;update |  | ⚠️&nbsp;1 |", "`component.pruned` | **1&nbsp;to&nbsp;delete** |")
	expectInOrder(t, html, `href="#component-1"`, "1 warning<", `class="destroys">1 to delete<`, `id="component-1"`, "component.warned")
	for _, text := range []string{markdown, strings.ReplaceAll(html, "<wbr>", "")} {
		expectInOrder(t, text, "Changes 5 components. The plan has 2 warnings.", "Drift", "Component",
			"component.gone", "component.warned", "component.pruned", "component.restarted", "1 workload", "component.new",
			"component.gone", "Overview", "<summary>Objects", "A/e", "A/d", "A/c", "A/b", "A/a")
	}
}

func TestALimitedReportKeepsWarningsAndTheTable(t *testing.T) {
	r := &Report{Messages: []Message{{Severity: "warning", Summary: "Data will be deleted", Detail: strings.Repeat("claim ", 50) + "The last claim."}}}
	for i := range 30 {
		r.Components = append(r.Components, changed(fmt.Sprint("c", i), "update", Object{ID: "A/a", Action: "update"}))
	}
	const limit = 3500
	text := r.Markdown(limit)
	expectInOrder(t, text, "last claim.", "| `component.c29` |", "It leaves out")
	if len(text) > limit {
		t.Errorf("the report has %d bytes", len(text))
	}
}
