package acceptance

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Traefik fails without the kind ServiceMonitor, which kube-prometheus-stack installs in the same run.
func TestAccMonitoredIngressInUnknownCluster(t *testing.T) {
	testneed.Long(t)
	s := newStory(t, "monitored")
	stack, traefik := filepath.Join(testcorpus.Large(t), "kube-prometheus-stack"), filepath.Join(testcorpus.Folder(t), "charts", "traefik", "chart")
	s = s.at(testcluster.Start(t))
	s.provider("config_path = terraform_data.cluster.output")
	s.file("main.tf", fmt.Sprintf(`
resource "terraform_data" "cluster" { input = "KUBECONFIG" }

resource "component" "monitoring" {
  name      = "monitoring"
  namespace = "NAMESPACE"
  source    = { helm_chart = { path = %q } }
  # Simulated pods answer no webhooks, and run no operator.
  values = { prometheusOperator = { admissionWebhooks = { enabled = false }, tls = { enabled = false } } }
  wait   = "Applied"
}

resource "component" "traefik" {
  name       = "traefik"
  namespace  = "NAMESPACE"
  source     = { helm_chart = { path = %q } }
  values     = { metrics = { prometheus = { serviceMonitor = { enabled = true } } } }
  wait       = "Applied"
  depends_on = [component.monitoring]
}
`, stack, traefik))
	s.expectSays(s.terraform(0, approved...), "You have to deploy monitoring.coreos.com/v1 first", "component NAMESPACE/monitoring installs it")
	s.expectExists("ServiceMonitor.monitoring.coreos.com/NAMESPACE/traefik")
	s.expectEmptyPlan()
}
