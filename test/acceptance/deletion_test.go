package acceptance

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestAccAdvisedRemovedBlock(t *testing.T) {
	s := newStory(t, "advice-removed")
	s.files(loginChart)
	s.helmRelease()
	s.terraform(0, approved...)
	before := s.uids("ConfigMap/NAMESPACE/settings")
	s.chart()
	said := s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
	s.file("removed.tf", "removed {\n  from = helm_release.web\n  lifecycle { "+s.advised(said, "destroy")+" }\n}\n")
	s.apply()
	s.expectSame(before)
}

// A deletion that hangs says what keeps the objects, also inside a namespace, and goes on when it
// is asked for again.
func TestAccComponentHangingDeletion(t *testing.T) {
	testneed.Slow(t)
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

// What leaves the source is deleted when everything else is ready, by the policy with which it
// was last applied.
func TestAccComponentPrune(t *testing.T) {
	testneed.In(t, testneed.Smoke)
	s := newStory(t, "prune")
	s.files(`
-- manifests/app.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: "registry.example/web:1"}]}
-- manifests/old.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: pruned}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: orphaned, annotations: {terraform-provider-component/delete-policy: orphan}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: orphaned-on-apply, annotations: {terraform-provider-component/delete-policy: orphan-on-apply}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: taken-away}
-- manifests/stays.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: orphaned-on-delete, annotations: {terraform-provider-component/delete-policy: orphanOnDelete}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: deleted, annotations: {terraform-provider-component/delete-policy: OrphanOnApply}}
`)
	s.component()
	s.apply()
	before := s.uids("ConfigMap/NAMESPACE/orphaned", "ConfigMap/NAMESPACE/orphaned-on-apply", "ConfigMap/NAMESPACE/taken-away")
	s.edit("ConfigMap/NAMESPACE/taken-away", func(object map[string]any) {
		delete(object["metadata"].(map[string]any)["labels"].(map[string]any), ownerLabel)
	})

	// Nothing is pruned as long as what stays is not ready.
	s.component(`ready_timeout = "5s"`)
	s.removeFile("manifests/old.yaml")
	s.replace("manifests/app.yaml", "labels: {app: web}}\n    spec",
		"labels: {app: web}, annotations: {cluster.test/fail: not-ready}}\n    spec")
	s.applyFails()
	s.expectExists("ConfigMap/NAMESPACE/pruned")

	s.replace("manifests/app.yaml", "cluster.test/fail: not-ready", "a: b")
	s.golden("prune", s.plan())
	s.component()
	s.file("manifests/data.yaml", "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, "+
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}")
	s.apply()
	s.expectGone("ConfigMap/NAMESPACE/pruned")
	s.expectSame(before)

	s.expectSays(s.plan("-destroy"),
		"1 object of component NAMESPACE/web will be deleted with its data", "PersistentVolumeClaim/NAMESPACE/data",
		"1 object of component NAMESPACE/web will stay in the cluster",
		"ConfigMap/NAMESPACE/orphaned-on-delete its delete policy is OrphanOnDelete")
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.expectExists("ConfigMap/NAMESPACE/orphaned-on-delete")
	s.expectGone("ConfigMap/NAMESPACE/deleted", "Deployment.apps/NAMESPACE/web", "Secret/NAMESPACE/component.web")
	s.expectSame(before)
}

// delete_policy = "Orphan" leaves all objects, which the same component can have again.
func TestAccComponentOrphans(t *testing.T) {
	s := newStory(t, "orphan")
	s.files(shop)
	s.component(`delete_policy = "Orphan"`)
	s.apply()
	ids := []string{"ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/password", "Service/NAMESPACE/web", "Deployment.apps/NAMESPACE/web"}
	before := s.uids(ids...)
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.expectSame(before)
	s.expectGone("Secret/NAMESPACE/component.web")

	// The same component, and then another one: an owner without a record is none.
	s.component()
	s.apply()
	s.expectSame(before)
	s.component(`delete_policy = "Orphan"`)
	s.apply()
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.replace("main.tf", `name      = "web"`, `name      = "heir"`)
	s.golden("orphans-adopted", warnings(s.plan()))
	s.apply()
	s.expectSame(before)
}
