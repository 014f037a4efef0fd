package acceptance

import (
	"encoding/base64"
	"strings"
	"testing"
)

// estimatedChart derives several fields from the value url, and from the number port.
const estimatedChart = minimalChart + `
-- chart/values.yaml --
{tag: "1.0", url: "", port: 80, extra: true, shifted: false}
-- chart/values.schema.json --
{"properties": {"port": {"type": "integer"}}}
-- chart/templates/all.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: main
        image: "registry.example/web:{{ .Values.tag }}"
        ports: [{name: http, containerPort: {{ .Values.port }}}]
        env:
        {{- if .Values.shifted }}
        - {name: FIRST, value: first-value}
        {{- end }}
        - {name: URL, value: "{{ .Values.url }}"}
        - {name: LOGIN, value: "{{ regexFind ":[a-z0-9]+@" .Values.url | upper }}"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  encoded: "{{ .Values.url | b64enc }}"
  tag: "v{{ .Values.tag }}"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: keys}
data: {"k{{ regexReplaceAll "[^a-z0-9]" .Values.url "" }}": a}
{{- if .Values.extra }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}
{{- end }}
-- input.tf --
resource "terraform_data" "input" {
  input = { url = "db://me:hunter22@host", port = 8080 }
}
`

// estimateIn returns the estimate in a plan, after a check that it prints neither a secret nor a placeholder.
func (s *story) estimateIn(said string) string {
	s.Helper()
	_, estimate, found := strings.Cut(said, "This is an estimate")
	if !found {
		s.Fatalf("the plan has no estimate:\n%s", said)
	}
	encoded := base64.StdEncoding.EncodeToString([]byte("db://me:hunter22@host"))
	s.expectOmits(estimate, "hunter", "HUNTER", encoded, "8080", "xq7unknown", "notyetknown", "17131")
	return estimate
}

func TestAccComponentEstimate(t *testing.T) {
	const unknown = "url = terraform_data.input.output.url, port = terraform_data.input.output.port"
	s := newStory(t, "estimate")
	s.files(estimatedChart)
	s.chart("values = { " + unknown + ", tga = 1 }")
	s.expectSays(s.estimateIn(s.plan()), "registry.example/web:1.0 (new)", "tga   did you mean tag?")
	s.chart("values = { " + unknown + " }")
	s.apply()

	s.replace("input.tf", "hunter22", "hunter33")
	s.chart("values = { " + unknown + `, tag = "2.0", extra = false, shifted = true }`)
	said := s.plan()
	s.estimateIn(said)
	s.golden("estimate", warnings(said))

	s.chart(`values = { url = "a" }`, `sensitive_values = yamlencode({ tag = terraform_data.input.output.url })`)
	if names := s.estimateIn(s.plan()); strings.Contains(names, "->") {
		t.Errorf("the estimate for an unknown secret has fields:\n%s", names)
	} else {
		s.expectSays(names, "It only names the objects", "Deployment.apps/NAMESPACE/web: updated")
	}

	s.chart("values = yamlencode({ " + unknown + " })")
	s.expectSays(s.plan(), "To see the expected changes, pass it in an object")

	s.chart("values = { " + unknown + " }")
	s.file("skip_override.tf", `provider "component" { skip_checks = ["estimate"] }`)
	s.expectOmits(s.plan(), "This is an estimate")
}

func TestAccComponentEstimateOfSet(t *testing.T) {
	s := newStory(t, "estimate")
	s.files(estimatedChart)
	set := func(tag string) {
		s.chart(`set = [
    { name = "url", value = terraform_data.input.output.url },
    { name = "port", value = terraform_data.input.output.port },
    { name = "tag", value = "` + tag + `" },
  ]`)
	}
	set("1.0")
	s.apply()
	s.replace("input.tf", "hunter22", "hunter33")
	s.expectSays(s.estimateIn(s.plan()), "Restarts: Deployment web, possibly 1 pod")
	set("2.0")
	s.expectSays(s.estimateIn(s.plan()), "registry.example/web 1.0 -> 2.0; restarts 1 pod")
	s.apply()
}
