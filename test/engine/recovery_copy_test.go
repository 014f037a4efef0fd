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
