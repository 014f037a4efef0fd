package acceptance

import (
	"path/filepath"
	"testing"
)

// Neither a custom resource without a namespace nor the replicas of an autoscaler differ from the release.
func TestAccTakeoverSeesNoFalseDifference(t *testing.T) {
	s := newStory(t, "alike")
	s.files(`
-- chart/Chart.yaml --
{apiVersion: v2, name: web, version: 1.0.0}
-- chart/templates/widget.yaml --
{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}}
-- chart/templates/migration.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: migration, annotations: {helm.sh/hook: pre-upgrade}}}
-- chart/templates/web.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example/web:1"}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 9}
`)
	s.create(s.manifests(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.GROUP},
  spec: {group: GROUP, scope: Namespaced, names: {kind: Widget, plural: widgets},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`)[0])
	const definition = "CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP"
	s.mapping(s.place("Widget.GROUP")) // Helm does not wait for discovery.
	s.install(filepath.Join(s.path, "chart"), "web", nil)
	s.scale(scalableID, 3)
	s.chart()
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	said := s.apply()
	s.expectSays(said, " to take over")
	s.expectOmits(said, "Widget.GROUP/w", "to update", "to create", "to delete")
	s.expectState(state{Status: "Ready"})
	s.expectGone("ConfigMap/NAMESPACE/migration")
	s.expectReplicas(3)
	s.destroyRelease()
	s.delete(definition)
}
