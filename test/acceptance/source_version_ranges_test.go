package acceptance

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
)

// A range of versions means in an apply what it meant in the plan, whatever is published meanwhile; the next
// plan shows the new version. A repository that is away stops nobody who has the chart.
func TestAccRangeOfVersions(t *testing.T) {
	folder := t.TempDir()
	publish(t, folder, "1.0.0")
	server := httptest.NewServer(http.FileServer(http.Dir(folder)))
	t.Cleanup(server.Close)
	s := newStory(t, "range")
	s.onOneMachine()
	version := func() any { return s.field("ConfigMap/NAMESPACE/page", "data", "version") }
	s.file("main.tf", webComponent(fmt.Sprintf(`source = { helm_chart = { repository = %q, name = "page", version = "^1" } }`, server.URL)))

	said := s.plan("-out=saved.tfplan")
	s.golden("source-can-move", strings.ReplaceAll(warnings(said), server.URL, "http://127.0.0.1:12345"))
	s.applySaved(0)
	publish(t, folder, "1.1.0")
	if got := version(); got != "1.0.0" {
		t.Errorf("the creation applied %v, and its plan showed 1.0.0", got)
	}
	said = s.plan("-out=saved.tfplan")
	s.expectSays(said, `~ revision = "1.0.0" -> "1.1.0"`, "0 to add, 1 to change, 0 to destroy")
	publish(t, folder, "1.2.0")
	s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan")
	if got := version(); got != "1.1.0" {
		t.Errorf("the update applied %v, and its plan showed 1.1.0", got)
	}

	s.replace("main.tf", `resource "component" "web" {`, "resource \"component\" \"web\" {\n  source_revision = \"1.1.0\"")
	s.golden("source-revision", strings.ReplaceAll(problems(s.refused()), server.URL, "http://127.0.0.1:12345"))
	s.replace("main.tf", `"1.1.0"`, `"1.2.0"`)
	s.apply()

	server.Close()
	said = s.terraform(nothingToDo, "plan", "-no-color", "-input=false", "-detailed-exitcode")
	s.golden("source-away", regexp.MustCompile(`127\.0\.0\.1:\d+`).ReplaceAllString(warnings(said), "127.0.0.1:12345"))
	s.destroy()
}
