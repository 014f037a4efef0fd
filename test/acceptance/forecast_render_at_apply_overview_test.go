package acceptance

import "testing"

// An object appears between plan and apply, so the estimate of the plan is wrong.
func TestAccRenderAtApplyPrintsItsOwnOverview(t *testing.T) {
	s := newStory(t, "atapplysays")
	const password = "Pw-x7Kq9zLm"
	s.monitoredChart(`{{ if not (lookup "v1" "ConfigMap" .Release.Namespace "external") }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: fallback}}
{{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example/web:{{ .Values.password }}"}]}
`)
	s.chart("render_at_apply = true", `values = { password = "first-text" }`)
	s.terraform(0, approved...)
	s.chart("render_at_apply = true", `values = { password = "`+password+`" }`)
	s.expectOmits(warnings(s.plan("-out=saved")), "fallback")
	s.create(s.manifests("{apiVersion: v1, kind: ConfigMap, metadata: {name: external, namespace: NAMESPACE}}")[0])
	said := s.terraform(0, "apply", "-no-color", "saved")
	s.expectSays(said, "The apply has rendered component NAMESPACE/web", "Overview: 1 to update, 1 to delete",
		"ConfigMap/NAMESPACE/fallback: deleted", "Deployment.apps/NAMESPACE/web: updated (2)", "(sensitive)")
	s.expectOmits(said, password)
	s.expectOmits(said, "first-text")
	s.expectGone("ConfigMap/NAMESPACE/fallback")
	s.expectEmptyPlan()
}
