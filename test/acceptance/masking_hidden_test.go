package acceptance

import (
	"strings"
	"testing"
)

// Plans print neither a password among the values, nor the old side of a value that becomes sensitive.
func TestAccHiddenValues(t *testing.T) {
	s := newStory(t, "hidden")
	s.makeNamespace()
	s.file("manifests/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}")
	s.file("manifests/templates/config.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {{ toJson .Values }} }`)
	s.component(`values = { password = "old-Zq81xLw7", login = "Ws37dFg1", level = "chatty" }`, `set = [{ name = "token", value = "Hn55rTc3" }]`)
	s.apply()

	s.component(`values = { password = "new-Kp42mVb9", level = "silent" }`, `sensitive_values = yamlencode({ login = "Ws37dFg1" })`)
	s.expectSays(s.plan(), ".data.level: changes with values.level", ".data.password: changes with values.password",
		`.data.token: (from set["token"]) -> (removed)`, ".data.login: (sensitive) -> (sensitive, v1)")

	s.replace("provider.tf", "kubernetes {", "plan_details = \"fields\"\n  kubernetes {")
	s.expectSays(s.plan(), ".data.level: changed", ".data.token: removed")
	s.destroy()
}

// A known password stays hidden while another entry of its attribute is known only at apply. The annotation is no free
// text, so only the key of the password protects it there.
func TestAccPasswordBesideUnknown(t *testing.T) {
	const password = "Vq72-kLm9xT4"
	s := newStory(t, "beside-unknown")
	s.makeNamespace()
	s.file("manifests/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}")
	s.file("manifests/templates/all.yaml", `
{{- $args := printf "--login %s" (.Values.password | default "${PASSWORD}") }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: login, annotations: {app.kubernetes.io/args: "{{ $args }}"}}, data: {args: "{{ $args }}"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: address}, data: {host: "{{ .Values.host | default "${HOST}" }}"}}`)
	s.component()
	s.apply()

	s.file("db.tf", `resource "terraform_data" "db" {}`)
	s.file("locals.tf", `locals { password = sensitive("`+password+`") }`)
	for _, input := range []string{
		`post_build { substitute = { PASSWORD = local.password, HOST = terraform_data.db.id } }`,
		`values = { password = local.password, host = terraform_data.db.id }`,
		`set = [{ name = "password", value = local.password }, { name = "host", value = terraform_data.db.id }]`,
		`set_sensitive = [{ name = "password", value = local.password }, { name = "host", value = terraform_data.db.id }]`,
	} {
		s.component(input)
		said := s.plan()
		namesObject := strings.Contains(said, "/login") || strings.Contains(said, "ConfigMap login: data.args")
		if strings.Contains(said, password) || !namesObject {
			t.Errorf("with %s, want a plan that names the object and hides the password:\n%s", input, said)
		}
	}
}
