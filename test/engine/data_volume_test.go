package engine_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// claim creates a volume claim as somebody else, and waits until it is bound.
func (r *rig) claim() types.UID {
	r.Helper()
	return r.create(volumeClaim)[0].GetUID()
}

// A claim that existed before the component is never deleted with it, whatever
// happens to the component, its record and its state in between.
func TestAVolumeClaimThatExistedBeforeIsNeverDeleted(t *testing.T) {
	t.Parallel()
	for name, between := range map[string]func(*story){
		"it is destroyed and created again": func(s *story) { s.mustDestroy(); s.mustApply() },
		"the record is lost": func(s *story) {
			s.remove("Secret/component.c")
			s.mustApply()
		},
		"record and state are lost": func(s *story) {
			s.remove("Secret/component.c")
			s.prior = nil
			s.mustApply()
		},
		"record and state are lost, and it is imported": func(s *story) {
			s.remove("Secret/component.c")
			s.prior = nil
			memory, err := s.engine.Import(s.Context(), s.identity())
			if err != nil {
				s.Fatal(err)
			}
			s.prior = &record.Prior{Private: stored(s.T, memory)}
			s.refresh()
			s.mustApply()
		},
		"the manifest changes": func(s *story) {
			s.write(strings.Replace(volumeClaim, "name: data", "name: data, labels: {a: b}", 1))
			s.mustApply()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			uid := r.claim()
			s := r.story("c", volumeClaim)
			s.mustApply()
			between(s)
			s.mustDestroy()
			live := r.live("PersistentVolumeClaim/data")
			if live == nil || live.GetUID() != uid || live.GetDeletionTimestamp() != nil {
				t.Fatal("the claim was deleted")
			}
			if marks := r.ourMarks(live); len(marks) > 0 {
				t.Errorf("the claim still has marks of ours: %v", marks)
			}
		})
	}
}

// The record of a killed update does not say that the claim was written. The plan must name it anyway.
func TestAVolumeClaimOfAKilledUpdateIsDeleted(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*story){
		"by a destroy": (*story).mustDestroy,
		"by a prune":   func(s *story) { s.write(settings); s.mustApply() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", settings)
			s.mustApply()
			prior := s.prior
			s.write(settings + "---\n" + deletable(volumeClaim))
			r.wire.refuseAfter(writesTo("persistentvolumeclaims/data"))
			if s.dies() == nil {
				t.Fatal("the update was not killed")
			}
			s.prior = prior
			r.awaitBound("data")
			end(s)
			if live := r.live("PersistentVolumeClaim/data"); live != nil {
				t.Errorf("the claim stays, with %v", r.ourMarks(live))
			}
		})
	}
}

// The process may be killed after any of its writes.
func TestAVolumeClaimOutlivesAKilledAdoption(t *testing.T) {
	t.Parallel()
	for n := 1; ; n++ {
		r := newRig(t)
		uid := r.claim()
		s := r.story("c", volumeClaim)
		r.wire.dieAfter(n)
		err := s.dies()
		if err != nil {
			s.prior = nil
			s.mustApply()
		}
		s.mustDestroy()
		if live := r.live("PersistentVolumeClaim/data"); live == nil || live.GetUID() != uid {
			t.Fatalf("killed after write %d: the claim was deleted", n)
		}
		if err == nil {
			return
		}
	}
}

// A claim that the component has created goes with it, also after a lost record.
func TestAVolumeClaimOfTheComponentIsDeletedWithIt(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", volumeClaim)
	s.mustApply()
	r.remove("Secret/component.c")
	s.prior = nil
	s.mustApply()
	s.mustDestroy()
	r.eventually("the claim goes", func() bool { return r.live("PersistentVolumeClaim/data") == nil })
}

// The policy of the plan that is applied counts.
func TestAnObjectStaysWhenTheComponentSaysSoInTheSameApply(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const stays = "{apiVersion: v1, kind: ConfigMap, metadata: {name: stays}}"
	s := r.story("c", stays+"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: leaves}}"+
		"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: goes, annotations: {terraform-provider-component/delete-policy: delete}}}")
	s.mustApply()
	s.component.Defaults.Delete = component.DeleteOrphan
	s.write(stays)
	plan := s.mustPlan()
	if want := "1 to delete, 1 to leave in the cluster"; plan.Preview.Planned.Summary != want {
		t.Errorf("the plan says %q, want %q", plan.Preview.Planned.Summary, want)
	}
	s.mustApply()
	if r.live("ConfigMap/leaves") == nil || r.live("ConfigMap/goes") != nil {
		t.Error("not the policy of the plan was applied")
	}
}

// Somebody who wants to keep an object can say so on the object itself.
func TestAnAnnotationOnTheLiveObjectKeepsIt(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps)
	s.mustApply()
	r.edit("ConfigMap/two", `{"metadata":{"annotations":{"terraform-provider-component/delete-policy":"orphan"}}}`)
	s.mustDestroy()
	if r.live("ConfigMap/two") == nil || r.live("ConfigMap/one") != nil {
		t.Error("not the object with the annotation stays")
	}
}

// A StatefulSet that is recreated gets its volumes back, also those of pods that do not
// run, and also when its claims go with it otherwise.
func TestARecreatedStatefulSetKeepsItsClaims(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const set = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, annotations: {terraform-provider-component/update-policy: recreate}}
spec:
  serviceName: old
  replicas: 2
  selector: {matchLabels: {app: db}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: registry.example/db:1}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
`
	claims := []string{"PersistentVolumeClaim/data-db-0", "PersistentVolumeClaim/data-db-1"}
	s := r.story("c", set)
	s.mustApply()
	var before []types.UID
	for _, claim := range claims {
		r.eventually("the claim belongs to the StatefulSet", func() bool { return len(r.mustLive(claim).GetOwnerReferences()) > 0 })
		before = append(before, r.mustLive(claim).GetUID())
	}
	old := r.mustLive("StatefulSet.apps/db").GetUID()
	s.write(strings.NewReplacer("serviceName: old", "serviceName: new", "replicas: 2", "replicas: 1").Replace(set))
	s.mustApply()
	if r.mustLive("StatefulSet.apps/db").GetUID() == old {
		t.Error("the StatefulSet was not recreated")
	}
	for i, claim := range claims {
		live := r.mustLive(claim)
		if live.GetUID() != before[i] || live.GetDeletionTimestamp() != nil {
			t.Errorf("%s was deleted", claim)
		}
	}
}
