package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The guide "Rename, stop and delete" names the workloads that users must scale to zero themselves before a rename.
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

func loginOf(name string) string {
	return "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {password: plum-Otter}}\n---\n"
}

// A hurried user keeps the data as advised, upgrades, and only then notices that the new database is empty.
func TestTheAdviceOfARenameLeavesNoSecondServer(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	const claim = "data-db-0"
	for name, former := range map[string]string{
		"the chart's own claim": claimNamed(claim) + serverOn("db", claim),
		"whenDeleted: Delete":   slowToEnd(dbWith(deletesWithSet)),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			renamed := loginOf("primary") + claimNamed("empty") + serverOn("primary", "empty")
			s := newRig(t).story("c", loginOf("db")+deletable(former))
			s.mustApply()
			volume := s.volumeOfClaim(claim)
			await := s.watchHolders(claim)

			s.write(renamed)
			said := s.planWarnings()
			ofUnknownValues, _ := notice.DataWarning(s.prior, s.component, object.AnnotationPrefix)
			s.wantSays(strings.Join(ofUnknownValues.Lines, "\n"), s.advised(said, `(To keep the .* without the annotation .*)`))
			s.wantOmits(said, "delete_policy")
			s.write(loginOf("db") + former)
			s.mustApply()
			s.write(renamed)
			s.wantSays(s.planWarnings(), stopFirst, "existingClaim")
			s.mustApply()

			s.switchTo(component.StatusStopped)
			s.write(loginOf("primary") + serverOn("primary", claim))
			s.switchTo(component.StatusReady)
			await(2)
			s.compare(volume, s.volumeOfClaim(claim))
			// The user has written that password, and still knows it.
			s.compare(true, s.live("Secret/db") == nil)
		})
	}
}

// Airflow's workers share the volume for their logs with its scheduler.
func TestAWorkloadLeavesASharedVolumeWithoutAStop(t *testing.T) {
	t.Parallel()
	shared := uploadsClaim + mounting("scheduler", "uploads")
	former := func(replicas string) string {
		return withPodSpec(workload("StatefulSet", "db", "replicas: "+replicas+","), claimVolume("uploads"))
	}
	s := newRig(t).story("c", shared+former("1"))
	s.mustApply()
	running := s.pods("scheduler")
	s.write(shared + mounting("worker", "uploads"))
	s.wantRefused(twoWorkloads)

	s.write(shared + former("0"))
	s.mustApply()
	s.awaitReplicas(0)
	s.write(shared + mounting("worker", "uploads"))
	s.mustApply()
	s.compare(running, s.pods("scheduler"))
}

func TestThePlanAfterAnUnfinishedPruneNamesTheWorkload(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings+dbWith(""))
	s.mustApply()
	_, release := s.holdPod()
	s.write(settings)
	s.timesOut("still terminating")
	s.wantSays(s.planWarnings(), "StatefulSet.apps/NAMESPACE/db", "has left these objects", `"to forget"`)
	s.compare("1 to forget", s.mustPlan().Preview.Planned.Summary)
	release()
	s.mustApply()
}
