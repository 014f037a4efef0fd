package engine_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const (
	leftPVC         = "PersistentVolumeClaim/data-db-0"
	selectorCommand = `\n(  kubectl get .*)`
)

// ownerNamed returns a component in the namespace of the story, which must have been applied.
func (s *story) ownerNamed(name string) component.Owner {
	clusterID, _, _, _ := component.LiveOwner{ID: s.prior.Private.Owner}.ParseID()
	return component.NewOwner(clusterID, s.namespace, name)
}

// wantLeftBy checks the label of objects. The empty owner stands for none.
func (r *rig) wantLeftBy(owner component.Owner, ids ...string) {
	r.Helper()
	for _, id := range ids {
		if got := r.mustLive(id).GetLabels()[r.engine.Access().OwnerLabels().LeftBy()]; got != owner.Hash {
			r.Errorf("%s has the label %q, want that of %q", id, got, owner.ID)
		}
	}
}

func (r *rig) wantUnlabelled(ids ...string) {
	r.Helper()
	r.wantLeftBy(component.Owner{}, ids...)
}

func TestWhatAnUpdateLeavesCanBeFound(t *testing.T) {
	t.Parallel()
	whole := settings + "---\n" + annotatedMap("kept", keptByPolicy, "v") + volumeClaim + dbWith("replicas: 2,")
	s := newRig(t).story("c", whole)
	s.spareSimilarClaims()
	s.mustApply()
	owner := s.ownerNamed("c")
	all := []string{"ConfigMap/kept", dataClaim, leftPVC, "PersistentVolumeClaim/data-db-1"}

	s.write(settings)
	said := s.planWarnings()
	s.wantSays(said, "NAMESPACE/data-db-0", "NAMESPACE/data-db-1", "-n NAMESPACE -l terraform-provider-component/left-by="+owner.Hash)
	s.wantOmits(said, "*")
	s.mustApply()
	s.wantLeftBy(owner, all...)
	s.wantReleased(leftPVC)
	s.runAdvised(s.advised(said, selectorCommand))

	said = s.deletionWarnings()
	s.wantSays(said, "have left 3 objects", "NAMESPACE/data\n", "NAMESPACE/data-db-0", "kubectl get persistentvolumeclaim -n NAMESPACE")
	s.runAdvised(s.advised(said, selectorCommand))

	// The PVC of the second replica loses the label, too, because an autoscaler may use it at any time.
	s.write(strings.Replace(whole, "replicas: 2,", "replicas: 1,", 1))
	s.mustApply()
	s.wantUnlabelled(all...)
	s.wantOmits(s.deletionWarnings(), "Earlier runs")
}

func TestEachWayOfWritingRemovesTheLabel(t *testing.T) {
	t.Parallel()
	for _, policy := range []string{"update-policy: ssa-override", "update-policy: ssa-merge", "update-policy: replace", "reconcile-policy: once"} {
		t.Run(policy, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", annotatedMap("kept", keptByPolicy+", terraform-provider-component/"+policy, "v"))
			s.mustApply()
			owner := s.ownerNamed("c")
			s.mustDestroy()
			s.wantLeftBy(owner, "ConfigMap/kept")

			s.mustApply()
			s.wantUnlabelled("ConfigMap/kept")
			s.compare(true, s.engine.Access().OwnerLabels().IsAdopted(s.mustLive("ConfigMap/kept")))
		})
	}
}

func TestAFailedApplyLeavesNoLabelOnWhatItUses(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", dbWith("")+"\n---\n{apiVersion: v1, kind: Secret, metadata: {name: login, annotations: {"+keptByPolicy+"}}}")
	s.mustApply()
	owner := s.ownerNamed("c")
	s.mustDestroy()
	s.wantLeftBy(owner, leftPVC, "Secret/login")

	other := s.story("other", readingLogin(mounting("store", "data-db-0"))+failingLater)
	_, err := other.apply()
	s.wantError(err, "Job")
	s.wantUnlabelled(leftPVC, "Secret/login")
	isUnlabel := func(w sentRequest) bool { return w.name == "data-db-0" }
	isWorkload := func(w sentRequest) bool { return w.name == "store" }
	s.compare(true, slices.IndexFunc(other.written, isUnlabel) < slices.IndexFunc(other.written, isWorkload))
}

func TestWhatAWorkloadStillNeedsGetsTheLabelLater(t *testing.T) {
	t.Parallel()
	store := readingLogin(mounting("store", "data"))
	for name, end := range map[string]func(*story){
		"the workload is pruned":   func(s *story) { s.write(settings); s.mustApply() },
		"the workload is detached": func(s *story) { s.write(workload("Deployment", "store", "")); s.mustApply() },
		"the component is destroyed": func(s *story) {
			s.wantSays(s.deletionWarnings(), "Earlier runs", "NAMESPACE/data\n")
			s.mustDestroy()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", volumeClaim+vendorToken("login")+store)
			s.mustApply()
			owner := s.ownerNamed("c")

			s.write(store)
			s.mustApply()
			s.wantReleased(dataClaim)
			s.wantUnlabelled(dataClaim, "Secret/login")

			end(s)
			s.wantLeftBy(owner, dataClaim, "Secret/login")
		})
	}
}

func TestWhatADestroyDoesNotLabel(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(claimNamed("foreign"))
	keptStore := strings.Replace(mounting("store", "data"), "name: store", "name: store, annotations: {"+keptByPolicy+"}", 1)
	s := r.story("c", claimWith("annotations: {"+keptByPolicy+"}")+keptStore+mounting("guest", "foreign")+dbWith("replicas: 2,"))
	s.spare(unnoticed, "PersistentVolumeClaim/foreign")
	s.mustApply()
	owner := s.ownerNamed("c")
	r.create(strings.Replace(mounting("theirs", "data-db-1"), "spec: {", "spec: {replicas: 0, ", 1))

	s.mustDestroy()
	s.wantLeftBy(owner, "Deployment.apps/store", leftPVC)
	s.wantUnlabelled(dataClaim, "PersistentVolumeClaim/data-db-1", "PersistentVolumeClaim/foreign")
}

func TestAnAwaitedObjectIsNotLeft(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings+"---\n"+configMap("theirs"))
	s.mustApply()
	s.write(settings + "---\n" + withReconcilePolicy("never", configMap("theirs")))
	s.wantOmits(s.planWarnings(), "kubectl get")
	s.mustApply()
	s.wantUnlabelled("ConfigMap/theirs")
}

func TestThePVCsOfAnAdoptedStatefulSetAreNotReleasedAsOwn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.apply("kubectl", strings.TrimPrefix(dbWith(""), "\n---\n"))
	r.awaitReplicas(1)
	s := r.story("c", dbWith(""))
	s.mustApply()
	owner := s.ownerNamed("c")

	s.mustDestroy()
	s.wantLeftBy(owner, leftPVC)
	s.compare([]string(nil), s.ourMarks(s.mustLive(leftPVC)))
}

func TestAReplacementLeavesDataToItsSuccessor(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", volumeClaim+dbWith(""))
	s.mustApply()
	former, successor := s.ownerNamed("c"), s.ownerNamed("next")

	next := s.story("next", settings)
	s.wantSays(s.deleteForSuccessor("next"), "left-by="+successor.Hash)
	s.wantLeftBy(successor, dataClaim, leftPVC)
	for _, id := range []string{dataClaim, leftPVC} {
		s.compare("released by "+former.ID+" for "+successor.ID, s.mustLive(id).GetAnnotations()["terraform-provider-component/owner-id"])
	}

	next.mustApply()
	s.wantSays(next.deletionWarnings(), "have left 2 objects")
}

func TestARollbackLabelsWhatNoRecordHas(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", volumeClaim+workload("Deployment", "store", ""))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	s.write(workload("Deployment", "store", ""))
	s.mustApply()

	s.write(mounting("store", "data") + dbWith("") + failingLater)
	_, err := s.apply()
	s.wantError(err, "Restored:")
	s.wantLeftBy(s.ownerNamed("c"), dataClaim, leftPVC)
}

func TestARefusedDeletionLabelsNoPVC(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", dbWith(""))
	s.mustApply()
	s.engine = s.withoutPermission("apps", "statefulsets", "get", "list", "watch", "patch")
	s.wantError(s.destroy(), "cannot be deleted")
	s.wantUnlabelled(leftPVC)
}

// withoutPermission returns the engine of somebody who has only some verbs for one resource. Of the others, there is all
// that a component with a StatefulSet needs.
func (s *story) withoutPermission(group, resource string, verbs ...string) *engine.Engine {
	s.Helper()
	limited := s.inNamespaceOnly()
	rules := []map[string]any{{"apiGroups": []string{group}, "resources": []string{resource}, "verbs": verbs}}
	for _, other := range []string{"secrets", "configmaps", "events", "pods", "leases", "statefulsets", "persistentvolumeclaims"} {
		if other != resource {
			rules = append(rules, map[string]any{"apiGroups": []string{"*"}, "resources": []string{other}, "verbs": []string{"*"}})
		}
	}
	s.edit("Role.rbac.authorization.k8s.io/all", canonical(map[string]any{"rules": rules}))
	s.eventually("the role is in effect", func() bool {
		_, err := limited.Access().Cluster.List(s.Context(), s.typeOf(s.named("Service/any")), s.namespace, "")
		return err != nil
	})
	return limited
}

func TestAMissingPermissionForPVCsFailsNothing(t *testing.T) {
	t.Parallel()
	for name, verbs := range map[string][]string{"no list": {"watch"}, "no patch": {"get", "list"}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", dbWith(""))
			s.mustApply()
			owner := s.ownerNamed("c")
			s.mustDestroy()

			s.engine = s.withoutPermission("", "persistentvolumeclaims", verbs...)
			said := text(s.mustApply().Warnings)
			s.wantLeftBy(owner, leftPVC)
			if name == "no patch" {
				s.wantSays(said, "uses objects that are labelled as left")
				s.runAdvised(said)
				s.wantUnlabelled(leftPVC)
			}
			s.mustDestroy()
		})
	}
}

func TestAnUpdateOfOtherObjectsLooksForNoLabel(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", annotatedMap("settings", "", "a")+dbWith("")+vendorToken("login")+readingLogin(workload("Deployment", "web", "")))
	s.mustApply()
	s.write(annotatedMap("settings", "", "b") + dbWith("") + vendorToken("login") + readingLogin(workload("Deployment", "web", "replicas: 0,")))
	s.wire.clear()
	s.mustApply()
	s.compare([]string(nil), s.wire.all(func(q request) bool { return q.method == http.MethodGet && strings.Contains(q.query, "left-by") }))
}

func TestThePlanOfADestroyFindsLeftDataInOtherNamespacesAndCustomResources(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.installDatabases(databaseType)
	r.create(ownNamespace)
	s := r.story("c", settings+"---\n"+ordersDatabase("delete-policy: orphan", "")+claimNamed("far"+inOwn))
	s.mustApply()
	s.giveClaim(ordersID, "orders-1")
	stranger := r.story("stranger", volumeClaim)
	stranger.mustApply()
	stranger.deleteUnplanned()

	s.write(settings)
	s.mustApply()
	said := s.deletionWarnings()
	s.wantSays(said, "have left 2 objects", "Database.GROUP/NAMESPACE/orders", "NAMESPACE-own/far", "database.GROUP,persistentvolumeclaim -A")
	s.runAdvised(s.advised(said, selectorCommand))

	s.engine = r.inNamespaceOnly()
	s.wantSays(s.deletionWarnings(), "have left 1 object", "Database.GROUP/NAMESPACE/orders")
	s.mustDestroy()
	s.wantExisting(true, ordersID, "PersistentVolumeClaim/NAMESPACE-own/far")
}

// A user who deletes by the label would otherwise delete the running component.
func TestTheLabelFollowsTheUseOfAnObject(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ left, id, user string }{
		"a Namespace with an object": {ownNamespace, ownNamespaceID, inOwnNamespace(configMap("inside"))},
		"a CRD with an instance":     {gadgetType, gadgetTypeID, gadgetWith("name: ours, namespace: NAMESPACE")},
		"an orphan that is mounted":  {claimNamed("data, annotations: {" + keptByPolicy + "}"), dataClaim, mounting("store", "data")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			user := "\n---\n" + c.user + "\n---\n"
			s := newRig(t).story("c", c.left+user+configMap("x"))
			s.leaves(s.parse(c.left)[0])
			s.mustApply()
			owner := s.ownerNamed("c")

			// The second round uses an object that already has the label.
			for _, end := range []func(){func() { s.write(configMap("x")); s.mustApply() }, func() { s.mustDestroy() }} {
				s.write(user + configMap("x"))
				s.mustApply()
				s.wantUnlabelled(c.id)
				end()
				s.wantLeftBy(owner, c.id)
			}
		})
	}
}

func TestAPVCThatAFailedApplyHasDroppedGetsTheLabelLater(t *testing.T) {
	t.Parallel()
	for name, destroys := range map[string]bool{"from the next apply": false, "from a destroy": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", dbWith("")+setWithClaims("other"))
			s.component.Defaults.Update = component.UpdateRecreate
			s.mustApply()
			owner := s.ownerNamed("c")

			without := workload("StatefulSet", "db", "") + setWithClaims("other")
			s.write(without + failingLater)
			_, err := s.apply()
			s.wantError(err, "Job")
			s.wantUnlabelled(leftPVC)

			if destroys {
				s.mustDestroy()
			} else {
				s.write(without)
				s.mustApply()
				s.wantUnlabelled("PersistentVolumeClaim/data-other-0")
			}
			s.wantLeftBy(owner, leftPVC)
			s.wantReleased(leftPVC)
		})
	}
}

func TestAnUpdateWithoutItsRecordLabelsADroppedPVC(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", dbWith("")+setWithClaims("other"))
	s.component.Defaults.Update = component.UpdateRecreate
	s.mustApply()

	s.remove("Secret/component.c")
	s.write(workload("StatefulSet", "db", "") + setWithClaims("other"))
	s.mustApply()
	s.wantLeftBy(s.ownerNamed("c"), leftPVC)
	s.wantUnlabelled("PersistentVolumeClaim/data-other-0")
}
