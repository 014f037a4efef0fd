package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// unboundStory applies a claim whose storage class does not exist.
func unboundStory(t *testing.T) *story {
	t.Helper()
	s := newRig(t).story("c", claimOfClass("NAMESPACE", "2Gi"))
	s.component.Wait = component.WaitApplied
	_, err := s.apply()
	s.must(err)
	s.wantNothingToDo()
	return s
}

// bindClaim provides a volume for the claim of [unboundStory].
func (s *story) bindClaim() {
	s.Helper()
	s.create(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAMESPACE}, spec: {storageClassName: NAMESPACE,
  accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, hostPath: {path: /data}}}`)
	s.edit(dataClaim, `{"metadata": {"annotations": {"example.org/nudge": "the volume exists"}}}`)
	s.awaitBound("data")
}

func TestAnUnboundClaimIsCorrected(t *testing.T) {
	t.Parallel()
	for name, manifest := range map[string]string{
		"another class":  claimOfClass("standard", "2Gi"),
		"a larger size":  claimOfClass("NAMESPACE", "3Gi"),
		"a smaller size": claimOfClass("NAMESPACE", "1Gi"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := unboundStory(t)
			uid := s.mustLive(dataClaim).GetUID()
			s.write(manifest)
			planned := s.mustPlan()
			s.compare(s.place("1 object of component NAMESPACE/c will be deleted and recreated\n PersistentVolumeClaim/NAMESPACE/data   "+
				"an immutable field changes; it has never been bound, and holds no data\n"), text(planned.Checked.Warnings))
			s.wantSays(planned.Preview.Planned.Changes[s.place("PersistentVolumeClaim/NAMESPACE/data")], "recreated")
			_, err := s.apply()
			s.must(err)
			s.wantNothingToDo()
			if s.mustLive(dataClaim).GetUID() == uid {
				t.Error("the claim was not recreated")
			}
		})
	}
}

func TestAnUnboundClaimIsDeletedWithoutAWarning(t *testing.T) {
	t.Parallel()
	s := unboundStory(t)
	s.compare("", s.deletionWarnings())
	s.compare("", s.deleteUnplanned())
	if s.live(dataClaim) != nil {
		t.Error("the claim is left")
	}
}

func TestAClaimThatGetsBoundAfterThePlanStays(t *testing.T) {
	t.Parallel()
	deletes := func(q request) bool {
		return q.method == http.MethodDelete && strings.HasSuffix(q.path, "/persistentvolumeclaims/data")
	}
	wantBound := func(s *story) {
		s.Helper()
		s.compare(s.namespace, s.field(dataClaim, "spec.volumeName"))
		s.compare(nil, s.field(dataClaim, "metadata.deletionTimestamp"))
	}
	t.Run("before the apply", func(t *testing.T) {
		t.Parallel()
		s := unboundStory(t)
		s.write(claimOfClass("standard", "2Gi"))
		approved := s.mustPlan().Preview.Planned.Objects
		s.bindClaim()
		_, err := s.execute(t.Context(), approved)
		s.wantError(err, "would delete its data")
		wantBound(s)
	})
	t.Run("after the last check", func(t *testing.T) {
		t.Parallel()
		s := unboundStory(t)
		s.write(claimOfClass("standard", "2Gi"))
		s.wire.onceBefore(deletes, s.bindClaim)
		_, err := s.apply()
		s.wantError(err, "would destroy the data of PersistentVolumeClaim/NAMESPACE/data")
		wantBound(s)
	})
	t.Run("in a destroy", func(t *testing.T) {
		t.Parallel()
		s := unboundStory(t)
		request := engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: s.planDelete(), Timeout: patience}
		s.wire.onceBefore(deletes, s.bindClaim)
		warnings, err := s.runDeletion(t.Context(), request)
		s.must(err)
		s.wantSays(text(warnings), "stays in the cluster\n PersistentVolumeClaim/NAMESPACE/data")
		wantBound(s)
	})
}
