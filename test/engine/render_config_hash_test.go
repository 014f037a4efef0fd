package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// A workload restarts, too, when a value changes that its configuration gets from a live object.
func TestConfigHashFollowsExportedValues(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", `
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, annotations: {terraform-provider-component/apply-order: "1"}},
  data: {url: "http://${address}/"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, annotations: {terraform-provider-component/apply-order: "1"}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: x, envFrom: [{configMapRef: {name: settings}}]}]}
`)
	s.component.Export = map[string]component.Export{
		"address": {Object: r.place("Service/NAMESPACE/web"), Field: "/status/loadBalancer/ingress/0/ip"},
	}
	s.component.PostBuild = &component.PostBuild{ConfigHash: true}
	r.compare([]string{r.place("ConfigMap/NAMESPACE/settings"), r.place("Deployment.apps/NAMESPACE/web")},
		s.mustPlan().Preview.Desired.Unresolved())
	s.mustApply()
	address := s.prior.Exports["address"]
	annotations, _ := r.field("Deployment.apps/web", "spec.template.metadata.annotations").(map[string]any)
	if hash, _ := annotations["terraform-provider-component/config-hash"].(string); address == "" || !strings.HasSuffix(hash, " "+address) {
		t.Errorf("the hash %q does not depend on the address %q", hash, address)
	}
}

// loginStory is a component whose pods restart when their Secret changes.
func (r *rig) loginStory() *story {
	s := r.story("c", "")
	s.component.PostBuild = &component.PostBuild{ConfigHash: true}
	s.login("1234", 1)
	return s
}

func (s *story) login(pin string, replicas int) {
	s.write(fmt.Sprintf(`
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {pin: "%s"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: %d
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: x, envFrom: [{secretRef: {name: login}}]}]}
`, pin, replicas))
}

// secretHash returns the annotation that restarts the pods of the Deployment when it changes.
func (r *rig) secretHash() string {
	r.Helper()
	annotations, _ := r.field("Deployment.apps/web", "spec.template.metadata.annotations").(map[string]any)
	text, _ := annotations["terraform-provider-component/secret-hash"].(string)
	return text
}

// The hash of a Secret tells nothing about it, and changes only together with it.
func TestSecretHashIsKeyed(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.loginStory()
	s.mustApply()
	first := r.secretHash()
	s.mustDestroy()
	s.mustApply()
	second := r.secretHash()
	if first == "" || first == second {
		t.Errorf("two components with the same Secret have the hashes %q and %q", first, second)
	}
	s.login("1234", 2)
	s.mustApply()
	if third := r.secretHash(); third != second {
		t.Errorf("the hash has changed from %q to %q, and the Secret has not", second, third)
	}
	s.login("4321", 2)
	s.mustApply()
	if r.secretHash() == second {
		t.Error("a new Secret does not restart the pods")
	}
}

// The key of the hash is lost together with the record. That alone restarts no pods, neither at once
// nor when something else changes later.
func TestALostRecordDoesNotRestartPods(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.loginStory()
	s.mustApply()
	before := r.secretHash()
	r.remove("Secret/component.c")
	s.mustApply()
	s.login("1234", 2)
	s.mustApply()
	r.edit("Deployment.apps/web", `{"spec": {"replicas": 3}}`)
	s.mustApply()
	if after := r.secretHash(); after != before {
		t.Errorf("the hash has changed from %q to %q, and the Secret has not", before, after)
	}
	s.login("4321", 2)
	s.mustApply()
	changed := r.secretHash()
	if changed == before {
		t.Error("a new Secret does not restart the pods")
	}

	// If the Secret changes while there is no record, the plan cannot show that as a change of fields.
	const restarts = "1 object of component NAMESPACE/c will restart its pods"
	r.remove("Secret/component.c")
	if said := s.planWarnings(); strings.Contains(said, r.place(restarts)) {
		t.Errorf("the plan announces a restart without need:\n%s", said)
	}
	s.login("5555", 2)
	if said := s.planWarnings(); !strings.Contains(said, r.place(restarts)) {
		t.Errorf("the plan does not announce the restart:\n%s", said)
	}
	s.unannounced = []string{r.place("Secret/NAMESPACE/login"), r.place("Deployment.apps/NAMESPACE/web")}
	s.mustApply()
	if r.secretHash() == changed {
		t.Error("a new Secret does not restart the pods if the record is lost")
	}
}
