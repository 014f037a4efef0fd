package acceptance

import (
	"strings"
	"testing"
)

func TestAccComponentMisplacedKeys(t *testing.T) {
	s := newStory(t, "misplaced")
	s.file("manifests/app.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n")
	misplaced := webComponent(`source = { directory = "./manifests", path = ["any", 1], values = { password = "s3cret" } }`)
	expectWarnings := func(said string) {
		t.Helper()
		s.expectSays(said, "source.path has no effect", "source.values has no effect", "Set `values` beside `source`")
		if strings.Contains(said, "s3cret") {
			t.Errorf("a misplaced value is printed:\n%s", said)
		}
	}
	s.file("main.tf", misplaced)
	expectWarnings(s.apply())

	s.component()
	s.expectEmptyPlan()
	s.file("main.tf", misplaced)
	expectWarnings(s.terraform(0, "plan", "-no-color", "-input=false", "-detailed-exitcode"))

	// One object provides source and the attribute beside it.
	s.file("main.tf", webComponent(`source = { directory = "./manifests", path = "." }`, `path = "."`))
	s.expectOmits(s.terraform(0, "validate", "-no-color"), "has no effect")

	// A misplaced set may have any shape. The keys for secrets are not declared, so Terraform drops them.
	s.file("main.tf", webComponent(`source = { helm_chart = { path = ".", set = { a = 1 }, set_sensitive = 1, set_wo = 1 } }`))
	said := s.terraform(0, "validate", "-no-color")
	s.expectSays(said, "source.helm_chart.set has no effect")
	s.expectOmits(said, "set_sensitive", "set_wo")
}
