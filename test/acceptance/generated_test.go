package acceptance

import (
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// generatingChart generates a password, a certificate, and a token that it looks up once it exists.
// The pods have a checksum of the password.
const generatingChart = minimalChart + `
-- chart/templates/login.yaml --
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: {{ randAlphaNum 20 | quote }}}}
-- chart/templates/token.yaml --
{{- $token := lookup "v1" "Secret" .Release.Namespace "token" }}
apiVersion: v1
kind: Secret
metadata: {name: token}
data:
  token: {{ if $token }}{{ $token.data.token }}{{ else }}{{ randAlphaNum 20 | b64enc | quote }}{{ end }}
-- chart/templates/tls.yaml --
{{- $ca := genCA "web-ca" 365 }}
{{- $tls := genSignedCert "web" nil (list "web.example") 365 $ca }}
apiVersion: v1
kind: Secret
metadata: {name: tls}
data: {ca.crt: {{ b64enc $ca.Cert }}, tls.crt: {{ b64enc $tls.Cert }}, tls.key: {{ b64enc $tls.Key }}}
-- chart/templates/app.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {LOG_LEVEL: {{ .Values.level | default "info" }}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations:
        checksum/login: {{ include (print $.Template.BasePath "/login.yaml") . | sha256sum }}
        checksum/token: {{ include (print $.Template.BasePath "/token.yaml") . | sha256sum }}
    spec: {containers: [{name: web, image: "registry.example/web:1"}]}
`

// generated are the contents of the generated Secrets.
func (s *story) generated() map[string]any {
	s.Helper()
	found := map[string]any{}
	for _, name := range []string{"login", "token", "tls"} {
		found[name] = s.field("Secret/NAMESPACE/"+name, "data")
	}
	return found
}

// expectAllKnown fails when a plan leaves an object open.
func (s *story) expectAllKnown(plan string) {
	s.Helper()
	s.expectOmits(plan, "known after apply")
}

// A chart that generates its passwords has an empty plan after the first apply. Each later plan shows
// what somebody has changed, and nothing else.
func TestAccGeneratedValues(t *testing.T) {
	s := newStory(t, "generated")
	s.files(generatingChart)
	s.chart()
	s.apply()
	values, pods := s.generated(), s.pods()
	s.expectSettled()

	s.chart(`values = { level = "debug" }`)
	said := s.plan()
	s.expectSays(said, ".data.LOG_LEVEL")
	s.expectAllKnown(said)
	s.apply()

	// A new version of the chart has moved what it generates.
	s.replace("chart/templates/login.yaml", "{apiVersion", "{{- /* The password of the shop. */ -}}\n{apiVersion")
	s.replace("chart/templates/tls.yaml", "{{- $ca :=", "\n{{- /* The CA. */}}\n{{- $ca :=")
	s.replace("chart/templates/app.yaml", "data: {LOG_LEVEL", "data: {more: here, LOG_LEVEL")
	s.apply()
	s.delete("Secret/NAMESPACE/login")
	s.delete("Secret/NAMESPACE/token")
	s.apply()
	if diff := cmp.Diff(values, s.generated()); diff != "" {
		t.Errorf("generated values have changed: %s", diff)
	}
	s.expectPods(pods)

	s.chart(`values = { level = "debug" }`, `regenerate = { "Secret/*/login" = "today" }`)
	s.expectSays(s.plan(), "1 generated value of component NAMESPACE/web will be replaced", "templates/login.yaml",
		"Restarts: Deployment web, possibly its pods: annotations.checksum/login")
	s.apply()
	after := s.generated()
	if cmp.Equal(values["login"], after["login"]) || !cmp.Equal(values["token"], after["token"]) || !cmp.Equal(values["tls"], after["tls"]) {
		t.Errorf("a new password was asked for, and nothing else: %s", cmp.Diff(values, after))
	}
	s.destroy()
}

// A component that takes over a Helm release keeps the passwords and certificates that Helm has
// generated.
func TestAccGeneratedValuesOfAHelmRelease(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "generatedhelm")
	s.files(generatingChart)
	s.install(filepath.Join(s.path, "chart"), "web", nil)
	values := s.generated()
	s.chart()
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	said := s.plan()
	// Helm has made the checksum of another password than that of the Secret. It stays.
	s.expectSays(said, "No workload starts a rolling update.")
	s.expectAllKnown(said)
	s.apply()
	if diff := cmp.Diff(values, s.generated()); diff != "" {
		t.Errorf("generated values have changed: %s", diff)
	}
	s.expectSettled()
	s.destroyRelease()
}
