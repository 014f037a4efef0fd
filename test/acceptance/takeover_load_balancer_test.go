package acceptance

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/migrate"
)

const releaseWithLoadBalancer = `
-- chart/templates/gate.yaml --
apiVersion: v1
kind: Service
metadata: {name: gate, annotations: {cluster.test/fail: pending}}
spec: {type: LoadBalancer, ports: [{port: 80}]}
---
{apiVersion: v1, kind: Service, metadata: {name: inner}, spec: {ports: [{port: 80}]}}
---
apiVersion: v1
kind: Service
metadata: {name: fixed, annotations: {cluster.test/fail: pending}}
spec: {type: LoadBalancer, externalIPs: [192.0.2.1], ports: [{port: 80}]}
-- main.tf --
resource "helm_release" "web" {
  name             = "web"
  namespace        = "NAMESPACE"
  chart            = "./chart"
  create_namespace = true
}

data "kubernetes_service_v1" "gate" {
  metadata {
    name      = "gate"
    namespace = "NAMESPACE"
  }
  depends_on = [helm_release.web]
}

output "address" {
  value = data.kubernetes_service_v1.gate.status[0].load_balancer[0].ingress[0].hostname
}
`

// Converted code installs a chart for the first time, and the cloud is slow to assign the address.
func TestAccTheConvertersLineWaitsForALoadBalancer(t *testing.T) {
	s := newStory(t, "address")
	s.configureKubernetes()
	s.files(minimalChart + releaseWithLoadBalancer)
	converted, err := migrate.Directory(s.path, migrate.Options{})
	s.succeeds(err)
	s.succeeds(converted.Write())
	line := s.advised(strings.Join(converted.NoteLines(), "\n"), "ready_when")
	s.expectSays(s.fileOfRepository("templates/guides/waves-and-readiness.md.tmpl"), line)
	s.expectSays(s.fileOfRepository("templates/guides/from-helm-release.md.tmpl"), "waves-and-readiness.md#wait-for-load-balancers")
	s.option(line)

	said, _, wait := s.background()
	s.eventually("the Service exists", func() bool { return s.exists("Service/NAMESPACE/gate") })
	s.awaitText(said, "component.web: Still creating")
	services, name := s.resource("Service/NAMESPACE/gate")
	assigned := []byte(`{"status": {"loadBalancer": {"ingress": [{"hostname": "gate.example"}]}}}`)
	_, err = services.Patch(s.ctx, name, types.MergePatchType, assigned, metav1.PatchOptions{}, "status")
	s.succeeds(err)
	result := wait()
	s.expectSays(result.Stdout+result.Stderr, "Apply complete", `address = "gate.example"`)
}
