package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

// importCopy restores the namespace of a story under another name, and imports the component there.
func (s *story) importCopy() *story {
	s.Helper()
	copied := newRig(s.T).story(s.component.Name, "")
	copied.component.Source = s.component.Source
	backup.Take(s.T, s.others.Dynamic(), s.namespace).MappedTo(copied.namespace).Restore(s.T, s.others.Dynamic(), nil)

	private, err := copied.engine.Import(s.Context(), copied.identity())
	s.must(err)
	copied.prior = &record.Prior{Private: private}
	return copied
}

// wantNoWriteIn checks that the story has written nothing in a namespace.
func (s *story) wantNoWriteIn(namespace string) {
	s.Helper()
	s.compare([]string(nil), s.wire.all(func(q request) bool {
		return q.writes() && strings.Contains(q.path, "/namespaces/"+namespace+"/")
	}))
}

func TestACopyOfANamespaceLeavesTheOriginalAlone(t *testing.T) {
	t.Parallel()
	const namespaced = `name: drop, namespace: "{{ .Release.Namespace }}"`
	farewell := strings.Replace(hookJob("drop", "pre-delete", ""), "name: drop", namespaced, 1)
	original := newRig(t).chartStory("c", serverChart{version: 1}.template()+farewell)
	original.mustApply()

	// A destroy before the first apply deletes only the record.
	destroyed := original.importCopy()
	listed, err := record.List(t.Context(), destroyed.others, destroyed.namespace)
	destroyed.must(err)
	destroyed.compare(destroyed.namespace, listed[0].Namespace)
	destroyed.compare("", destroyed.createdDuring(destroyed.mustDestroy))
	destroyed.compare(true, destroyed.live(serverRecord) == nil)
	destroyed.mustLive(dataClaim)
	destroyed.wantNoWriteIn(original.namespace)

	// An apply is an upgrade of the copied objects.
	applied := original.importCopy()
	applied.awaitBound(applied.namespace + "/data")
	pvcUID := applied.mustLive(dataClaim).GetUID()
	planned := applied.plannedDetails() + applied.planWarnings()
	applied.wantOmits(planned, original.namespace+"/seed", original.namespace+"/data")
	applied.wantApplyCreates("migrate")
	applied.compare(original.serverPassword(), applied.serverPassword())
	applied.compare(pvcUID, applied.mustLive(dataClaim).GetUID())

	applied.compare("drop", applied.createdDuring(applied.mustDestroy))
	applied.wantNoWriteIn(original.namespace)
	original.wantNothingToDo()
}

func TestACopyDoesNotTakeTheClusterWideObjects(t *testing.T) {
	t.Parallel()
	roleAndMap := func(name string) string {
		return "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: " + name + "}}\n---\n" +
			configMap("app")
	}
	r := newRig(t)
	original := r.story("c", roleAndMap(r.namespace))
	original.mustApply()

	copied := original.importCopy()
	_, err := copied.plan()
	copied.wantError(err, "Object belongs to another component")

	renamed := copied.story("c", roleAndMap(copied.namespace))
	renamed.prior = copied.prior
	renamed.mustApply()
	renamed.mustDestroy()

	original.wantNothingToDo()
	original.mustDestroy()
}

// asItsAdministrator continues a story as a user who only administers its namespace.
func (s *story) asItsAdministrator() *story {
	s.Helper()
	clusterID, err := s.others.ID(s.Context())
	s.must(err)
	s.engine = s.asNamespaceAdmin(clusterID)
	return s
}

func TestTheAdministratorOfACopyAdoptsItsObjects(t *testing.T) {
	t.Parallel()
	const installHook = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: seed, annotations: {helm.sh/hook: pre-install}}}"
	template := generatedLogin + releasedMaps("app") + installHook
	original := newRig(t).chartStory("c", template)
	original.mustApply()
	copied := original.importCopy().asItsAdministrator()

	// The first apply fails before it adopts an object, and its retry is not refused.
	copied.template(template + withFailingPods(hookJob("check", "pre-upgrade", "")))
	_, err := copied.apply()
	copied.wantError(err, "pre-upgrade hook")
	copied.component.Source = original.component.Source
	copied.mustApply()
	copied.compare(original.serverPassword(), copied.serverPassword())
	copied.compare("", copied.record().CopiedFrom)

	// The copy of the install hook still names the original, which stops neither an update nor a destroy.
	copied.template(template + releasedMaps("added"))
	copied.mustApply()
	copied.mustDestroy()
	copied.compare(true, copied.live("Secret/login") == nil && copied.live("ConfigMap/app") == nil)
	copied.wantNoWriteIn(original.namespace)
	original.wantNothingToDo()
}

func TestTheAdministratorOfACopyTakesNothingFromTheOriginal(t *testing.T) {
	t.Parallel()
	const refusal = "Object belongs to another component"
	mapIn := func(namespace string) string {
		return "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: shared, namespace: " + namespace + "}}\n"
	}
	begin := func(t *testing.T, manifests string) (original, copied *story) {
		t.Parallel()
		original = newRig(t).story("c", configMap("app")+manifests)
		original.mustApply()
		return original, original.importCopy()
	}
	// mayAlsoUse lets the administrator of the copy use a resource in all namespaces.
	mayAlsoUse := func(copied *story, group, resource string) {
		copied.create(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAMESPACE-more},
  rules: [{apiGroups: ["` + group + `"], resources: [` + resource + `], verbs: ["*"]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: NAMESPACE-more},
  roleRef: {kind: ClusterRole, name: NAMESPACE-more}, subjects: [{kind: User, name: NAMESPACE}]}`)
	}

	t.Run("an object in another namespace", func(t *testing.T) {
		original, copied := begin(t, mapIn("NAMESPACE"))
		mayAlsoUse(copied, "", "configmaps")
		copied.asItsAdministrator().wantRefused(refusal, "ConfigMap/"+original.namespace+"/shared")
	})
	t.Run("a cluster-wide object", func(t *testing.T) {
		original, copied := begin(t, "\n---\n"+serverRole)
		original.leaves(original.parse(serverRole)[0])
		mayAlsoUse(copied, "rbac.authorization.k8s.io", "clusterroles")
		copied.asItsAdministrator().wantRefused(refusal, "ClusterRole.rbac.authorization.k8s.io/"+original.namespace)
	})
	t.Run("an object with a controller", func(t *testing.T) {
		_, copied := begin(t, "")
		owner := copied.create(configMap("operator"))[0]
		copied.edit("ConfigMap/app", `{"metadata": {"ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "operator",
  "controller": true, "uid": "`+string(owner.GetUID())+`"}]}}`)
		copied.asItsAdministrator().wantRefused("ConfigMap/NAMESPACE/app", "operator")
	})
	t.Run("an object that the readable record of the original lists", func(t *testing.T) {
		original, copied := begin(t, "")
		original.write(configMap("app") + mapIn(copied.namespace))
		original.mustApply()
		copied.write(configMap("app") + mapIn("NAMESPACE"))
		copied.wantRefused(refusal, "ConfigMap/NAMESPACE/shared")
	})
	t.Run("without a copied record", func(t *testing.T) {
		_, copied := begin(t, "")
		copied.remove(serverRecord)
		copied.prior = nil
		copied.asItsAdministrator().wantRefused(refusal, "ConfigMap/NAMESPACE/app")
	})
}

func TestACopyDuringATakeoverLeavesTheReleaseAlone(t *testing.T) {
	original := newHelmRelease(t, "helm3", releasedMaps("app"))
	original.must(original.upgrade())
	original.importIt()
	original.template(releasedMaps("app") + failingLater)
	_, err := original.apply()
	original.wantError(err, "Job.batch/NAMESPACE/check")
	original.compare(true, record.TakingOver(original.record()))
	before := original.versions(releaseSecret, serverRecord, "ConfigMap/app")

	original.importCopy().mustDestroy()

	original.template(releasedMaps("app"))
	applied := original.importCopy()
	applied.mustApply()
	applied.mustDestroy()

	original.compare(before, original.versions(releaseSecret, serverRecord, "ConfigMap/app"))
}
