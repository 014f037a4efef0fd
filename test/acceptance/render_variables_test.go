package acceptance

import "testing"

func TestAccDefaultsWithoutAnyVariable(t *testing.T) {
	s := newStory(t, "no-variable")
	s.makeNamespace()
	s.file("manifests/all.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {level: "${LEVEL:-info}"}}`)
	s.component("post_build {", "substitute_from {", `kind = "ConfigMap"`, `name = "overrides"`, "optional = true", "}", "}")
	said := s.plan()
	s.expectSays(said, "nothing replaces LEVEL (in data.level)")

	s.replace("main.tf", "post_build {", "post_build {\n"+s.advised(said, "substitute"))
	s.expectOmits(s.apply(), "nothing replaces")
	if got := s.field("ConfigMap/NAMESPACE/web", "data", "level"); got != "info" {
		t.Errorf("the level is %v, want the default", got)
	}
}
