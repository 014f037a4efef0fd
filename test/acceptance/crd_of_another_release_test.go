package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A team has moved its operator, while a helm_release still has the CRDs. Both get their next version.
func TestAccAdvisedTargetForTheCRDsOfAHelmRelease(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "release-crd")
	s.configureHelm("helm.tf")
	s.files(minimalChart + `
-- chart/templates/a.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: operator}}
`)
	release := func(version, properties string) {
		definition := `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: queues.NAMESPACE.example}
spec: {group: NAMESPACE.example, scope: Namespaced, names: {kind: Queue, plural: queues},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {` + properties + `}}}}]}`
		s.file("chart/crds/queues.yaml", definition)
		s.file(version+"/templates/queues.yaml", definition)
		s.file(version+"/Chart.yaml", "{apiVersion: v2, name: types, version: "+version+"}")
		s.file("types.tf", `resource "helm_release" "types" {
  name             = "types"
  namespace        = "NAMESPACE"
  chart            = "./`+version+`"
  create_namespace = true
}`)
	}
	release("1.0.0", "topic: {type: string}")
	s.chart("depends_on = [helm_release.types]")
	s.terraform(0, approved...)

	release("2.0.0", "topic: {type: string}, size: {type: integer}")
	target := strings.Replace(s.quoted(s.refused(), `-target=helm_release\.NAME`), "NAME", "types", 1)
	s.terraform(0, append(approved, target)...)
	s.terraform(0, approved...)
	s.expectEmptyPlan()
	s.destroy()
}
