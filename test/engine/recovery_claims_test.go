package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

const (
	fromSnapshot    = "dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: daily}, "
	fromSnapshotRef = "dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: daily}, "
	fromSelector    = "selector: {matchLabels: {restored: daily}}, "
)

// pendingClaim has a storage class that does not exist.
func pendingClaim(source, size string) string {
	return strings.Replace(claimOfClass("NAMESPACE", size), "spec: {", "spec: {"+source, 1)
}

func pendingClaimStory(t *testing.T, source string) *story {
	t.Parallel()
	s := newRig(t).story("c", pendingClaim(source, "1Gi"))
	s.component.Wait = component.WaitApplied
	s.mustApplyAgain()
	return s
}

// restoreClaimFrom replaces the claim with one that waits for data.
func (s *story) restoreClaimFrom(source string) {
	saved := s.mustLive(dataClaim)
	s.loseObjects(dataClaim)
	saved.Object["spec"] = s.parse(pendingClaim(source, "1Gi"))[0].Object["spec"]
	backup.RestoreObject(s.T, s.client(saved), saved)
}

func TestARestoredClaimHoldsData(t *testing.T) {
	t.Parallel()
	for name, source := range map[string]string{"dataSource": fromSnapshot, "dataSourceRef": fromSnapshotRef, "selector": fromSelector} {
		t.Run(name, func(t *testing.T) {
			s := pendingClaimStory(t, "")
			s.restoreClaimFrom(source)
			s.edit(dataClaim, `{"metadata": {"labels": {"velero.io/restore-name": null}}}`) // Any tool may have restored it.
			uid := s.mustLive(dataClaim).GetUID()
			for _, changed := range []string{pendingClaim("", "2Gi"), claimOfClass("standard", "1Gi")} {
				s.write(changed)
				s.wantRefused("waits for restored data", `live size 1Gi and storage class "NAMESPACE"`)
			}
			s.write(pendingClaim("", "1Gi"))
			s.mustApplyAgain()
			s.wantNothingToDo()

			s.write(settings)
			s.wantSays(s.planWarnings(), "will stay in the cluster", "PersistentVolumeClaim/NAMESPACE/data   it may contain data")
			s.wantSays(s.deletionWarnings(), "will be deleted with its data", "PersistentVolumeClaim/NAMESPACE/data")
			s.deleteUnplanned()
			s.write(pendingClaim("", "1Gi"))
			s.mustApplyAgain()
			s.compare(uid, s.mustLive(dataClaim).GetUID())
		})
		t.Run("but not with its own "+name, func(t *testing.T) {
			s := pendingClaimStory(t, source)
			s.write(pendingClaim(strings.Replace(source, "daily", "weekly", 1), "2Gi"))
			s.wantSays(s.planWarnings(), "holds no data")
			s.mustApplyAgain()
			s.wantNothingToDo()
			s.compare("2Gi", s.field(dataClaim, "spec.resources.requests.storage"))
		})
	}
}

func TestARestoreReplacesTheSourceOfAClaim(t *testing.T) {
	s := pendingClaimStory(t, strings.Replace(fromSnapshot, "daily", "initial", 1))
	s.restoreClaimFrom(fromSnapshot)
	s.write(strings.NewReplacer("daily", "initial", "name: data", "name: data, labels: {tier: gold}").Replace(pendingClaim(fromSnapshot, "1Gi")))
	s.wantRefused("waits for restored data", "ignore_fields")
	s.component.IgnoreFields = map[string][]string{"*": {"/spec/dataSource", "/spec/dataSourceRef"}}
	s.mustApplyAgain()
	s.wantNothingToDo()
	s.compare("daily", s.field(dataClaim, "spec.dataSource.name"))
}
