package acceptance

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const loginSecret = `
-- chart/templates/login.yaml --
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {login: "{{ .Values.db.login }}"}}
`

// With ignore_changes, a move keeps the values of the helm_release, also those in a Secret and beside set_sensitive.
func TestAccMoveKeepsIgnoredSecrets(t *testing.T) {
	acceptance(t)
	for name, more := range map[string]string{
		"set":           `set = [{ name = "level", value = "warning" }]`,
		"set_sensitive": `set_sensitive = [{ name = "level", value = "warning" }]`,
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "movesecret")
			s.files(loginChart + loginSecret)
			s.helmRelease()
			s.replace("main.tf", "wait ", `values = ["db: {login: first}", "db: {login: Hidden-42, port: 5432}"]`+"\n"+more+"\nwait ")
			s.terraform(0, approved...)

			// Without ignore_changes, the former values take one line of the plan.
			s.chart(`values = ["db: {login: other}"]`, more)
			s.file("moved.tf", movedRelease)
			if name == "set" {
				said := s.plan()
				s.expectSays(said, `"(Helm value *)" -> [`)
				s.expectOmits(said, "Hidden-42", "Helm value db")
			}

			s.chart(`values = ["db: {login: other}"]`, more, "lifecycle { ignore_changes = [values] }")
			s.expectOmits(s.apply(), "Hidden-42", "drops")
			s.expectSettings(releasedURL, "warning")

			s.replace("chart/templates/settings.yaml", "app:", "shop:")
			s.apply()
			s.expectSettings("shop:Hidden-42@db:5432", "warning")

			if got := s.field("Secret/NAMESPACE/login", "data", "login"); got != base64.StdEncoding.EncodeToString([]byte("Hidden-42")) {
				t.Errorf("the Secret has %v", got)
			}

			s.chart(`sensitive_values = "db: {login: Another-43}"`, more)
			s.apply()
			if state, err := os.ReadFile(filepath.Join(s.path, "terraform.tfstate")); err != nil || strings.Contains(string(state), "Helm value") {
				t.Errorf("the state still has placeholders: %v", err)
			}
		})
	}
}

// An import leaves the values in Secrets out of the state, so ignore_changes cannot keep them.
func TestAccImportWarnsOfDroppedSecrets(t *testing.T) {
	const warning, ignored = "drops secret values of its Helm release", "lifecycle { ignore_changes = [values] }"
	s := newStory(t, "dropsecret")
	s.files(loginChart + loginSecret)
	s.install(filepath.Join(s.path, "chart"), "web", map[string]any{"db": map[string]any{"login": "Hidden-42"}, "level": "warn"})
	s.file("import.tf", importedRelease)
	s.chart(ignored)
	said := s.plan()
	s.expectSays(said, warning, "sensitive_values")
	s.expectOmits(said, "Hidden-42")

	s.chart(ignored, `sensitive_values = "db: {login: Hidden-42}"`)
	s.expectOmits(s.plan(), warning)
}

// The state of an imported release has all its values in "values", so those that the configuration gives with set look deleted.
func TestAccTakeoverSaysThatValuesStay(t *testing.T) {
	const same = "Your values are the same as before"
	s := newStory(t, "samevalues")
	s.files(loginChart)
	s.install(filepath.Join(s.path, "chart"), "web", map[string]any{"level": "warn", "db": map[string]any{"port": 5432}})
	s.file("import.tf", importedRelease)
	s.chart(`values = ["db: {port: 5432}"]`, `set = [{ name = "level", value = "warn" }]`)
	s.expectSays(s.plan(), same)

	s.chart(`values = ["db: {port: 5432}"]`)
	s.expectOmits(s.plan(), same)
}

// A release must not take the record of a component that only has the same name, and an object that Helm does not mark.
func TestAccMoveOntoAnotherComponent(t *testing.T) {
	acceptance(t)
	const hook = `{apiVersion: v1, kind: ConfigMap, metadata: {name: shared, annotations: {helm.sh/hook: pre-install}}}`
	for name, shared := range map[string]string{"nothing in common": "", "a hook in common": hook} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "samename")
			s.files(loginChart)
			s.file("chart/templates/shared.yaml", shared)
			s.helmRelease()
			s.terraform(0, approved...)

			other := s.another()
			other.files(strings.Replace(loginChart, "name: settings", "name: theirs", 1))
			other.file("chart/templates/shared.yaml", shared)
			other.chart(`adoption_policy = "Always"`)
			other.terraform(0, approved...)

			s.chart()
			s.file("moved.tf", movedRelease)
			s.expectSays(s.refused(), "The component already exists", "with other objects")
		})
	}
}

// Flux packages values files as the defaults of the chart, and appends a number to its version.
func TestAccTakeoverOfPackagedValuesFiles(t *testing.T) {
	s := newStory(t, "packagedvalues")
	const chart = loginChart + `
-- chart/production.yaml --
level: warn
-- chart/debug.yaml --
level: debug
-- chart/templates/drawn.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: drawn, annotations: {checksum: "{{ randAlphaNum 16 | sha256sum }}"}}}
-- chart/templates/hook.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {helm.sh/hook: pre-upgrade}}}
`
	s.files(strings.NewReplacer("1.0.0", "1.0.0+1", "level: info", "level: warn").Replace(chart))
	s.install(filepath.Join(s.path, "chart"), "web", map[string]any{"db": map[string]any{"port": 5432}})
	checksum := s.field("ConfigMap/NAMESPACE/drawn", "metadata", "annotations", "checksum")
	s.files(chart)
	s.file("import.tf", importedRelease)
	const values = `values = ["db: {port: 5432}"]`

	s.chart(values, `values_files = ["debug.yaml"]`)
	s.expectOmits(s.plan(), "Your values are the same")

	s.chart(values, `values_files = ["debug.yaml"]`, `reconcile_policy = "Once"`)
	s.expectSays(s.plan(), "have changed since it was last applied: values.")
	s.replace("main.tf", "debug.yaml", "production.yaml")
	s.expectOmits(s.plan(), "have changed since")

	s.chart(values, `values_files = ["production.yaml"]`)
	s.expectSays(s.apply(), "Your values are the same", "taken over without a restart")
	s.expectGone("ConfigMap/NAMESPACE/hook")
	if got := s.field("ConfigMap/NAMESPACE/drawn", "metadata", "annotations", "checksum"); got != checksum {
		t.Errorf("the checksum has changed from %v to %v", checksum, got)
	}
}
