package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// The guide "Delete safely" names the workloads that users must scale to zero themselves before a rename.
func TestScalingByHandFreesTheVolumeThatAStopMisses(t *testing.T) {
	t.Parallel()
	const claim = "data-db-0"
	set := slowToEnd(dbWith(""))
	renamed := settings + serverOn("primary", claim)
	for name, stop := range map[string]func(s *story){
		"a workload that is written once": func(s *story) {
			s.write(settings + withReconcilePolicy("once", set))
			s.mustApply()
			s.component.Stopped = true
			s.wantSays(s.planWarnings(), "1 object will keep its pods")
			s.switchTo(component.StatusStopped)

			s.write(renamed)
			s.component.Stopped = false
			s.wantRefused(twoWorkloads)
		},
		"an earlier orphan": func(s *story) {
			s.component.Defaults.Delete = component.DeleteOrphan
			s.mustApply()
			s.write(settings)
			s.mustApply()
			s.switchTo(component.StatusStopped)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", settings+set)
			stop(s)
			s.awaitReplicas(1)
			before := s.volumesByClaim()
			await := s.watchHolders(claim)

			s.scale(dbSet, "0")
			s.awaitReplicas(0)
			s.write(renamed)
			s.switchTo(component.StatusStopped)
			s.switchTo(component.StatusReady)
			await(2)
			s.compare(before, s.volumesByClaim())
		})
	}
}

func TestANamespaceAdminKeepsOneServerOnAVolume(t *testing.T) {
	t.Parallel()
	server := uploadsClaim + serverOn("db", "uploads")
	recreated := withOtherSelector(server)
	renamed := uploadsClaim + serverOn("primary", "uploads")
	s := newRig(t).story("c", server)
	s.engine = s.asNamespaceAdmin("blue")
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.mustApply()
	before := s.volumesByClaim()
	await := s.watchHolders("uploads")

	s.write(recreated)
	s.mustApply()
	s.write(renamed)
	s.wantRefused(twoWorkloads, stopFirst)
	s.write(recreated)
	s.switchTo(component.StatusStopped)
	s.write(renamed)
	s.switchTo(component.StatusStopped)
	s.switchTo(component.StatusReady)
	await(3)
	s.compare(before, s.volumesByClaim())
}
