package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

const howToCleanUp = "delete it with kubectl delete"

func TestAnUpdateLeavesDataForTheRevert(t *testing.T) {
	t.Parallel()
	const volume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAMESPACE},
  spec: {storageClassName: NAMESPACE, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /none}}}`
	for name, test := range map[string]struct {
		manifests, id string
		// warned is the line of the warning, and listed the name in the overview.
		warned, listed string
		afterCreate    func(*story)
	}{
		"a PVC":       {volumeClaim, dataClaim, "PersistentVolumeClaim/NAMESPACE/data   it may contain data", "PersistentVolumeClaim data", nil},
		"a PV":        {volume, "PersistentVolume/NAMESPACE", "PersistentVolume/NAMESPACE   it may contain data", "PersistentVolume NAMESPACE", nil},
		"a Namespace": {ownNamespace, ownNamespaceID, ownNamespaceID + "   it may contain data", "Namespace NAMESPACE-own", nil},
		"a CRD": {
			databaseType, "CustomResourceDefinition.apiextensions.k8s.io/databases.GROUP", "databases.GROUP   it may contain data", "CRD databases.GROUP", nil,
		},
		"a StatefulSet that would take its PVC along": {
			dbWith(deletesWithSet), claimOfSet, "data-db-0   created by StatefulSet.apps/NAMESPACE/db", "PersistentVolumeClaim data-db-*",
			func(s *story) { s.awaitOwner("data-db-0") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			whole := settings + "---\n" + test.manifests
			s := newRig(t).story("c", whole)
			s.component.Defaults.Adoption = component.AdoptNever
			s.mustApply()
			if test.afterCreate != nil {
				test.afterCreate(s)
			}
			uid := s.mustLive(test.id).GetUID()

			s.write(settings)
			planned := s.mustPlan()
			_, mayLoseData := notice.DataWarning(s.prior, s.component, "example.com")
			s.compare(false, mayLoseData)
			overview, _ := planned.Preview.Overview()
			s.wantSays(s.advised(overview, "Left in the cluster: ((?s).*)"), test.listed)
			said := text(planned.Checked.Warnings)
			s.compare(1, len(planned.Checked.Warnings))
			s.wantSays(said, howToCleanUp)
			if !strings.Contains(said, claimUnmounted) {
				s.wantSays(said, test.warned)
			}

			s.compare("", text(s.mustApply().Warnings))
			s.compare(0, len(s.lost))
			if test.id != claimOfSet {
				s.wantReleased(test.id)
			}

			s.write(whole)
			s.mustApply()
			s.compare(uid, s.mustLive(test.id).GetUID())
			s.mustDestroy()
			s.eventually("the destroy deletes it", func() bool { return s.live(test.id) == nil })
		})
	}
}

func TestOnlyAnApplyWithoutKnownObjectsSaysWhatStays(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", volumeClaim+dbWith(deletesWithSet))
	s.mustApply()
	s.write(settings)
	s.mustPlan()

	for approved, repeats := range map[*map[string]string]bool{&s.approvedChanges: false, new(map[string]string): true} {
		planned, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{Apply: true, Approved: *approved})
		s.must(err)
		said := text(planned.Checked.AdoptionWarnings)
		s.compare(repeats, strings.Contains(said, "2 objects of component "+s.namespace+"/c will stay"))
		s.compare(repeats, said != "")
	}
}

func TestAnUpdateDeletesDataOnRequest(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", deletable(volumeClaim)+deletable(dbWith(deletesWithSet))+uploadsClaim)
	s.mustApply()
	s.awaitOwner("data-db-0")

	s.write(settings)
	s.wantSays(titled(s.mustPlan().Checked.Warnings, "2 objects of component "+s.namespace+"/c will be deleted with their data"),
		"NAMESPACE/data\n", "NAMESPACE/data-db-0")
	s.mustApply()
	s.compare("uploads", s.lastingClaims())
}

// A plan with unknown manifests could not name a loss that the same apply permits.
func TestAPermissionCountsOnlyOnceItIsApplied(t *testing.T) {
	t.Parallel()
	const prefix = "terraform-provider-component/"
	annotated := func(annotations ...string) string {
		return claimWith("labels: {v: two}, annotations: {" + strings.Join(annotations, ", ") + "}")
	}
	for name, test := range map[string]struct{ annotation, cause string }{
		"update-policy": {prefix + "update-policy: recreate", "its update policy Recreate"},
		"purge-order":   {prefix + "purge-order: '0'", "its annotation " + prefix + "purge-order"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", volumeClaim)
			s.mustApply()
			uid := s.mustLive(dataClaim).GetUID()

			s.write(annotated(test.annotation, asksForDeletion))
			_, err := s.plan()
			s.wantError(err, "Data would be deleted without approval", test.cause)

			advised := []string{s.advisedAnnotation(full(err), "delete-policy")}
			if name != "purge-order" {
				advised = append(advised, s.advisedAnnotation(full(err), "update-policy"))
			}
			s.write(annotated(advised...))
			s.mustApply()
			s.compare(uid, s.mustLive(dataClaim).GetUID())

			s.write(annotated(test.annotation, asksForDeletion))
			s.unannounced = []string{s.place("PersistentVolumeClaim/NAMESPACE/data")} // A purge first updates it.
			s.wantSays(s.planWarnings(), "deleted with its data")
			s.mustApply()
			s.compare(1, len(s.lost))
		})
	}

	t.Run("absent", func(t *testing.T) {
		t.Parallel()
		s := newRig(t).story("c", volumeClaim)
		s.mustApply()
		s.write(annotated(prefix+"reconcile-policy: absent", asksForDeletion))
		_, err := s.apply()
		s.must(err)
		s.compare("data", s.lastingClaims())

		said := s.planWarnings()
		s.wantSays(said, "deleted with its data", "To keep an object that must be absent, remove its manifest")
		s.wantOmits(said, "without the annotation")
		s.mustApply()
		s.compare("", s.lastingClaims())
	})
}

// The custom resource has no annotation that the user could remove.
func TestTheAdviceFitsTheUpdatePolicyOfTheComponent(t *testing.T) {
	t.Parallel()
	s := databaseStory(t, "")
	s.component.Defaults.Update = component.UpdateRecreate
	s.write(ordersDatabase("", "engine: a, size: 2"))
	_, err := s.plan()
	s.wantError(err, "its update policy Recreate would delete the data of "+ordersClaim)
	s.wantOmits(full(err), "remove the annotation")

	override := s.advisedAnnotation(full(err), "update-policy")
	s.write(ordersWith(override+", "+s.advisedAnnotation(full(err), "delete-policy"), "engine: a, size: 2"))
	s.mustApply()
	s.compare(0, len(s.lost))

	s.write(ordersWith(asksForDeletion, "engine: a, size: 3"))
	s.wantSays(s.planWarnings(), ordersNamed, override)
	s.annotateClaim(ordersClaim, keptByPolicy)
	s.wantRefused("marked to be kept", override)
}

func TestTheAnnotationOfANamespaceCoversItsPVCs(t *testing.T) {
	t.Parallel()
	const first, second = "PersistentVolumeClaim/NAMESPACE-own/first", "PersistentVolumeClaim/NAMESPACE-own/second"
	namespace := deletedNamespace("NAMESPACE-own")
	s := newRig(t).story("c", namespace+claimNamed("first"+inOwn)+"\n---\n"+claimNamed("second"+inOwn)+uploadsClaim)
	s.mustApply()

	// As long as the Namespace stays, its annotation says nothing about a PVC.
	s.write(namespace + claimNamed("second"+inOwn) + uploadsClaim)
	s.mustApply()
	s.wantReleased(first)

	s.create(claimNamed("theirs" + inOwn))
	s.write(settings)
	_, err := s.apply()
	s.wantError(err, "1 object in it: PersistentVolumeClaim/theirs", "delete these objects first", "Nothing was deleted")
	s.remove("PersistentVolumeClaim/NAMESPACE-own/theirs")

	s.wantSays(titled(s.mustPlan().Checked.Warnings, "deleted with their data"),
		ownNamespaceID, "including PersistentVolumeClaim/first", second)
	s.mustApply()
	s.compare(true, s.live(ownNamespaceID) == nil)
	s.wantReleased(uploadsID)
}

func TestADestroyAfterARenameDeletesItsNamespace(t *testing.T) {
	t.Parallel()
	named := func(name string) string {
		objects := claimNamed(name) + readingSecret(name, mounting(name, name)) + vendorToken(name)
		return ownNamespace + strings.ReplaceAll(objects, "metadata: {name:", "metadata: {namespace: NAMESPACE-own, name:") + "\n---\n" + lazyLogin
	}
	s := newRig(t).chartStory("c", named("db"))
	s.mustApply()
	s.template(named("postgres"))
	s.mustApply()
	s.wantReleased("Secret/NAMESPACE-own/db")

	// The component has never had this one.
	s.create(claimNamed("foreign" + inOwn))
	s.wantError(s.destroy(), "1 object in it: PersistentVolumeClaim/foreign")
	s.remove("PersistentVolumeClaim/NAMESPACE-own/foreign")

	s.wantSays(s.deletionWarnings(), "including PersistentVolumeClaim/db", "including Secret/db")
	s.mustDestroy()
	s.compare(true, s.live(ownNamespaceID) == nil)
}

func TestAMountedPVCOutlivesAStatefulSetThatAsksForItsDeletion(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", deletable(dbWith(deletesWithSet)))
	s.mustApply()
	s.awaitOwner("data-db-0")
	s.component.Stopped = true
	_, err := s.apply()
	s.must(err)
	s.awaitReplicas(0)

	s.write(mounting("store", "data-db-0"))
	s.wantRefused("A PVC that is still mounted would be deleted")
}
