package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

const secretWithPassword = `---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: "{{ .Values.password }}"}}
`

func TestAPasswordCutsNoNameInAMessage(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", secretWithPassword+"---\n"+claimNamed("postgresql-backups"))
	s.component.Sensitive = map[string]any{"password": "postgres"}
	s.mustPlan()
	s.compare("postgresql-backups, (sensitive)", s.engine.Access().Clean("postgresql-backups, postgres"))
	s.mustApply()

	// In the next run, only the record knows the name.
	s.anotherRun()
	s.template(secretWithPassword)
	said := s.planWarnings()
	s.wantSays(s.engine.Access().Clean(said), "PersistentVolumeClaim/NAMESPACE/postgresql-backups")
}

// The chart refuses the placeholder, so only a search for the word finds its fields.
func TestAPasswordInNamesStaysMaskedInFields(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", "")
	s.component.Source = source.Files{
		"Chart.yaml":         "{apiVersion: v2, name: db, version: 1.0.0}",
		"values.schema.json": `{"properties": {"password": {"pattern": "^postgres$"}}}`,
		"templates/all.yaml": secretWithPassword + "---\n" + configMap("postgres") + `
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: postgresql}, data: {same: "{{ .Values.password }}",
  url: "postgres://app:{{ .Values.password }}@db", flags: "--password {{ .Values.password }}"}}`,
	}
	s.component.Sensitive = map[string]any{"password": "postgres"}

	objects := s.mustPlan().Preview.Planned.Objects
	s.wantSays(objects[s.place("Secret/NAMESPACE/login")], `"password":"(sensitive, v1)"`)
	s.wantSays(objects[s.place("ConfigMap/NAMESPACE/postgresql")],
		`"same":"(sensitive, v1)"`, `"url":"(sensitive, v1)"`, `"flags":"(sensitive, v1)"`)
}

func TestANameThatDerivesFromASecretIsNotPrinted(t *testing.T) {
	t.Parallel()
	const password = "correcthorsebattery"
	s := newRig(t).chartStory("c", configMap("'login-{{ .Values.password }}'"))
	s.component.Sensitive = map[string]any{"password": password}

	_, err := s.plan()
	s.wantError(err, "its name or namespace contains a sensitive value")
	s.wantOmits(s.engine.Access().Clean(full(err)+" login-"+password), password)
}
