package acceptance

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// held gives an object these finalizers and no others.
func (s *story) held(id string, finalizers ...string) {
	s.Helper()
	s.edit(id, func(object map[string]any) {
		if err := unstructured.SetNestedStringSlice(object, finalizers, "metadata", "finalizers"); err != nil {
			s.Fatal(err)
		}
	})
}

// crashes makes the pods of a Deployment crash.
const crashes = `metadata: {labels: {app: web}, annotations: {cluster.test/fail: crash-loop, ` +
	`cluster.test/log: "reading settings\nFATAL: DATABASE_URL is not set"}}`

// on_not_ready = "warn" ends an apply well, and the next plan shows what is left; wait = "Applied" waits
// for nothing.
func TestAccComponentNotReadyIsAWarning(t *testing.T) {
	s := newStory(t, "warned")
	s.files(unable)
	s.replace("manifests/app.yaml", "metadata: {labels: {app: web}, annotations: {cluster.test/fail: image-pull}}", crashes)
	s.component(`on_not_ready = "warn"`, `ready_timeout = "8s"`)
	said := s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	s.golden("not-ready-warning", warnings(said))
	s.expectState(state{Status: "Error"})
	s.expectGone("ConfigMap/NAMESPACE/later")
	before := s.uids(unableIDs...)
	s.golden("not-ready-warning-goes-on", s.plan())

	// Not waited for, it is as it was asked for.
	s.component(`wait = "Applied"`)
	s.apply()
	s.expectState(state{Status: "Applied"})
	s.expectExists("ConfigMap/NAMESPACE/later")

	s.replace("manifests/app.yaml", "cluster.test/fail: crash-loop, ", "")
	s.component()
	s.apply()
	s.expectState(state{Status: "Ready"})
	s.expectSame(before)
	s.destroy()
}

// The error names what is not ready, why, and nothing else.
func TestAccComponentUnschedulable(t *testing.T) {
	s := newStory(t, "b58")
	deployment := func(name, more string) string {
		return `
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ` + name + `}
spec:
  progressDeadlineSeconds: 600
  selector: {matchLabels: {app: ` + name + `}}
  template:
    metadata: {labels: {app: ` + name + `}}
    spec: {` + more + `containers: [{name: app, image: app}]}
`
	}
	s.file("manifests/app.yaml", deployment("one", "")+deployment("two", `nodeSelector: {nope: "1"}, `)+deployment("three", ""))
	s.component(`ready_timeout = "20s"`, `timeouts { 
    create = "5m"
  }`)
	started := time.Now()
	said := problems(s.applyFails())
	if took := time.Since(started); took < 20*time.Second {
		t.Errorf("it took %v", took)
	}
	s.expectSays(said, "is not ready after 2", "Wave 1 of 1 (apply-order 0): 2 of 3 objects are ready",
		"Deployment.apps/NAMESPACE/two   InProgress",
		"not scheduled: 0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector")
	for _, no := range []string{"/one", "/three", "context deadline exceeded"} {
		if strings.Contains(said, no) {
			t.Errorf("it says %q:\n%s", no, said)
		}
	}
	s.golden("unschedulable", said)
	s.destroy()
}

// A deletion that hangs says what keeps the objects, also inside a namespace, and goes on when it
// is asked for again.
func TestAccComponentHangingDeletion(t *testing.T) {
	s := newStory(t, "hanging")
	s.files(`
-- manifests/app.yaml --
apiVersion: v1
kind: Namespace
metadata: {name: NAMESPACE-data}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {terraform-provider-component/delete-order: "1"}}
`)
	s.component(`ready_timeout = "6s"`)
	s.apply()
	for _, manifest := range s.manifests("apiVersion: v1\nkind: ConfigMap\n" +
		"metadata: {name: foreign, namespace: NAMESPACE-data, finalizers: [example.org/hold]}\n") {
		s.create(manifest)
	}
	said := s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.golden("deletion-blocked", problems(said))
	s.component(`ready_timeout = "6s"`, s.advised(said, "skip_safeguards"))
	s.apply()
	s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.eventually("the cluster says what holds the namespace", func() bool {
		return strings.Contains(fmt.Sprint(s.field("Namespace/NAMESPACE-data", "status", "conditions")), "NamespaceFinalizersRemaining")
	})
	said = s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.golden("deletion-hangs-namespace", problems(said))
	s.held("ConfigMap/NAMESPACE-data/foreign")
	s.held("ConfigMap/NAMESPACE/settings", "example.org/hold")
	s.eventually("the namespace is gone", func() bool { return !s.exists("Namespace/NAMESPACE-data") })
	said = s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.golden("deletion-hangs", problems(said))
	s.expectSays(s.web().Status, "Deleting")
	s.held("ConfigMap/NAMESPACE/settings")
	s.destroy()
	s.expectGone("Namespace/NAMESPACE-data", "ConfigMap/NAMESPACE/settings", "Lease.coordination.k8s.io/NAMESPACE/component.web")
}

// A cluster that is gone for good does not keep a component in state.
func TestAccComponentUnreachable(t *testing.T) {
	s := newStory(t, "unreachable")
	s.files(shop)
	s.component()
	s.apply()
	gone := strings.Replace(providerWith, `config_path = "CONFIG"`, `host = "https://127.0.0.1:1"`, 1)
	s.file("provider.tf", gone)
	said := s.refused()
	s.golden("unreachable", problems(said))
	s.expectSays(s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve"), "The cluster cannot be reached")
	s.expectState(state{Status: "Ready"})

	s.file("provider.tf", strings.Replace(gone, "# more", `on_unreachable = "skip"`, 1))
	s.expectSays(s.terraform(0, "plan", "-no-color", "-input=false"), "was not refreshed", "was not planned", "connection refused",
		"No changes.")
	s.expectSays(s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve"), "The cluster cannot be reached")
	s.expectState(state{Status: "Ready"})

	s.file("provider.tf", strings.Replace(gone, "# more", `on_unreachable = "forget"`, 1))
	s.expectSays(s.terraform(0, "plan", "-no-color", "-input=false"), "was not refreshed", "was not planned", "connection refused",
		"No changes.")
	s.golden("unreachable-forgotten", warnings(s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")))
	if states := s.states(); len(states) > 0 {
		t.Errorf("state has %v", states)
	}
	s.expectExists("ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/component.web")
}

// Two states claim one component: the second one is told how to take it over, or that another run is at
// work.
func TestAccComponentTwoStates(t *testing.T) {
	testneed.In(t, testneed.LongRaces)
	s := newStory(t, "twostates")
	s.files(unable)
	s.component()
	other := s.another()
	other.files(unable)
	other.component()
	said := s.interrupted(func() bool {
		if !s.exists("Deployment.apps/NAMESPACE/web") {
			return false
		}
		other.golden("another-run", unwrapped(problems(other.applyFails())))
		return true
	})
	s.expectSays(said, "The operation was interrupted")
	s.expectGone("Lease.coordination.k8s.io/NAMESPACE/component.web")
	s.heal()
	s.apply()
	before := s.uids(unableIDs...)
	other.heal()
	other.golden("exists-already", problems(other.applyFails()))
	s.expectSame(before)

	// A state that is lost is imported again.
	s.removeFile("terraform.tfstate")
	said = s.plan()
	s.expectSays(said, "already exists, so the apply will fail")
	s.importAsAdvised(said)
	s.expectSame(before)
	s.destroy()
}

// The log of an apply reads like a report.
func TestAccComponentProgress(t *testing.T) {
	s := newStory(t, "progress")
	s.files(unable)
	s.heal()
	s.component()
	s.dir = s.dir.With("TF_LOG_PROVIDER=INFO")
	said := s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	s.expectSays(said, "component NAMESPACE/web: wave 1 of 2: 3 objects: 3 to create", "component NAMESPACE/web: wave 2 of 2: ready after",
		"component NAMESPACE/web: Ready, revision 1, 4 objects")
	s.expectSays(s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve"), "component NAMESPACE/web: deleting 4: ")
}

// The data sources tell how components are, also in a check.
func TestAccComponentStatus(t *testing.T) {
	s := newStory(t, "status")
	s.files(unable)
	s.component(`on_not_ready = "warn"`, `ready_timeout = "5s"`)
	s.file("check.tf", `
data "component_status" "web" {
  namespace  = "NAMESPACE"
  name       = "web"
  depends_on = [component.web]
}

check "web" {
  assert {
    condition     = data.component_status.web.ready
    error_message = "web is ${data.component_status.web.status} and ${data.component_status.web.health}: ${jsonencode(data.component_status.web.unready)}"
  }
}

data "component_overview" "all" {
  namespace    = "NAMESPACE"
  grace_period = "5m"
  depends_on   = [component.web]
}

check "all" {
  assert {
    condition     = data.component_overview.all.ready
    error_message = data.component_overview.all.message
  }
}

output "all" { value = data.component_overview.all.components }

data "component_status" "absent" {
  namespace = "NAMESPACE"
  name      = "absent"
}

output "absent" { value = data.component_status.absent }
`)
	said := s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	s.expectSays(unwrapped(said), "Check block assertion failed", "web is Error and Failed: ", "NAMESPACE/web is Failed: ",
		`Deployment.apps/NAMESPACE/web`, "InProgress: Available: 0/1", "Missing: it has not been applied yet")
	var absent map[string]any
	if err := json.Unmarshal([]byte(s.terraform(0, "output", "-json", "absent")), &absent); err != nil {
		t.Fatal(err)
	}
	if absent["exists"] != false || absent["ready"] != false || absent["status"] != nil {
		t.Errorf("the absent one is %v", absent)
	}
	s.heal()
	s.component(`on_not_ready = "warn"`)
	said = s.apply()
	if strings.Contains(said, "Check block assertion failed") {
		t.Errorf("a check fails:\n%s", said)
	}
	s.expectSays(s.terraform(0, "output", "-json", "all"), `{"NAMESPACE/web":"Healthy"}`)
	s.destroy()
}
