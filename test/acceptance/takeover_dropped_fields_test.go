package acceptance

import (
	"path/filepath"
	"testing"
)

// A takeover with a new version of the chart shows the dropped fields once, and does not blame other tools.
func TestAccHelmReleaseDropsFields(t *testing.T) {
	s := newStory(t, "helmdrops")
	s.files(`
-- chart/Chart.yaml --
{apiVersion: v2, name: app, version: 1.0.0}
-- chart/templates/app.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: registry.example/web:1
        {{- if .Values.legacy }}
        env: [{name: LEGACY, value: "1"}]
        livenessProbe: {httpGet: {port: 80}}
        {{- end }}
`)
	s.install(filepath.Join(s.path, "chart"), "web", map[string]any{"legacy": true})
	s.chart(`values = { legacy = false }`)
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	said := s.plan()
	s.expectSays(said, "LEGACY", "livenessProbe")
	s.expectOmits(said, "set by other tools")
}
