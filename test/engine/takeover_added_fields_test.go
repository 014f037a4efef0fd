package engine_test

import (
	"testing"
)

// kubernetes_annotations and kubernetes_env stay in the configuration when the helm_release leaves it. Reloader keeps running.
func TestTakeoverKeepsWhatOtherResourcesHaveAdded(t *testing.T) {
	const web = "Deployment.apps/web"
	s := newHelmRelease(t, "helm3", deploymentOf("web", ""))
	s.must(s.upgrade())
	s.rig.apply("Terraform", `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {role: reader}},
  spec: {template: {spec: {containers: [{name: c, env: [{name: REGION, value: north}]}]}}}}`)
	s.rig.apply("Reloader", `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
  spec: {template: {spec: {containers: [{name: c, env: [{name: STAKATER_SETTINGS_CONFIGMAP, value: a1b2}]}]}}}}`)
	pods := s.field(web, "spec.template")
	s.importIt()
	s.wantOmits(s.planText(), "will lose fields", "REGION")
	s.mustApply()
	s.compare(pods, s.field(web, "spec.template"))

	s.template(deploymentOf("web", "args: [next]"))
	s.mustApply()
	s.compare("reader", s.field(web, "metadata.annotations.role"))
	s.wantSays(canonical(s.field(web, "spec.template")), "REGION", "STAKATER_SETTINGS_CONFIGMAP")
}
