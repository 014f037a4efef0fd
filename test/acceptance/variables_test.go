package acceptance

import (
	"regexp"
	"strings"
	"testing"
)

// settingIn returns the setting that the output of Terraform offers.
func (s *story) settingIn(said, pattern string) string {
	s.Helper()
	setting := regexp.MustCompile(pattern).FindString(strings.Join(strings.Fields(said), " "))
	if setting == "" {
		s.Fatalf("it does not offer %s:\n%s", pattern, said)
	}
	return setting
}

func TestAccDefaultsWithoutAnyVariable(t *testing.T) {
	s := newStory(t, "no-variable")
	s.makeNamespace()
	s.file("manifests/all.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {level: "${LEVEL:-info}"}}`)
	s.component("post_build {", "substitute_from {", `kind = "ConfigMap"`, `name = "overrides"`, "optional = true", "}", "}")
	said := s.plan()
	s.expectSays(said, "nothing replaces LEVEL (in data.level)")

	s.replace("main.tf", "post_build {", "post_build {\n"+s.settingIn(said, `substitute = \{.*?\}`))
	s.expectSilent(s.apply(), "nothing replaces")
	if got := s.field("ConfigMap/NAMESPACE/web", "data", "level"); got != "info" {
		t.Errorf("the level is %v, want the default", got)
	}
}
