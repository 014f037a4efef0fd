package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func warningAt(address, summary, detail string) Message {
	return Message{Severity: "warning", Address: address, Summary: summary, Detail: detail}
}

// allFormats returns the report as Markdown, text and HTML.
func allFormats(t *testing.T, r *Report) []string {
	t.Helper()
	var html strings.Builder
	if err := r.HTML(&html); err != nil {
		t.Fatal(err)
	}
	return []string{r.Markdown(CommentLimit), r.Text(), html.String()}
}

func TestARepeatedWarningIsPrintedOnce(t *testing.T) {
	r := &Report{}
	for i := range 400 {
		r.Messages = append(r.Messages, warningAt(fmt.Sprintf("other_namespace.team[%d]", i), "Deprecated Resource", "Use namespace_v1."))
	}
	r.Messages = append(r.Messages,
		warningAt("other_secret.a", "Deprecated Resource", "Use secret_v1."),
		warningAt("other_thing.a", "Another title", "Use secret_v1."),
		warningAt("component.web", "1 PVC of component a/web will grow", ""),
		Message{Severity: "error", Summary: "Quota exceeded"})

	for _, text := range allFormats(t, r) {
		expectInOrder(t, text, "Quota exceeded", "will grow", "Use namespace_v1.", "400 times", "other_namespace.team[0]", "395 more",
			"other_secret.a", "Another title")
		if namespaces, secrets := strings.Count(text, "Use namespace_v1."), strings.Count(text, "Use secret_v1."); namespaces != 1 || secrets != 2 {
			t.Errorf("the texts appear %d and %d times, want 1 and 2:\n%s", namespaces, secrets, text)
		}
	}
}

func TestWarningsAreSortedByThreatAndOrigin(t *testing.T) {
	r := &Report{Messages: []Message{
		warningAt("module.component.other_thing.a", "7 in a module with the name of the provider", ""),
		warningAt("component.web", "Deprecated value used", ""),
		warningAt("", "8 Resource targeting is in effect", ""),
		warningAt(`module.team["a.b"].component.web["c"]`, "4 A value loses a backslash", ""),
		warningAt("", "5 Component a/db has no record", ""),
		warningAt("data.component_render.web", "6 A file is skipped", ""),
		warningAt("component.web", "3 Services of component a/web will drop their pods", ""),
		warningAt("component.web", "2 objects of component a/web will be deleted with their data", ""),
		warningAt("component.db", "1 PVC of component a/db has been deleted", ""),
	}}
	var got string
	for _, m := range r.Warnings() {
		got += m.Summary[:1]
	}
	if diff := cmp.Diff("1234567D8", got); diff != "" {
		t.Errorf("the order of the warnings (-want +got):\n%s", diff)
	}
}

func TestForeignWarningsLeaveRoomForTheChanges(t *testing.T) {
	settings := Object{ID: "ConfigMap/a/settings", Action: "update", Fields: []Field{{Path: ".data.level"}}}
	r := &Report{Components: []Component{changed("web", "update", settings)}}
	for i := range 400 {
		detail := fmt.Sprintf("It comes from other_namespace.team[%d]. %s", i, strings.Repeat("Use its successor. ", 10))
		r.Messages = append(r.Messages, warningAt("component.web", "Deprecated value used", detail))
	}
	r.Messages = append(r.Messages, warningAt("component.web", "1 PVC of component a/web will grow", "It cannot shrink again."))

	expectInOrder(t, r.Markdown(CommentLimit), "It cannot shrink again.", "team[0]", "@@ .data.level @@", "warnings of Terraform or other providers")
	if concerns := r.Sections()[0].Concerns; len(concerns) != 1 || concerns[0].Text != "1 PVC will grow" {
		t.Errorf("the row has the concerns %v, want only the provider's warning", concerns)
	}
}
