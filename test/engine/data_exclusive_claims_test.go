package engine_test

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const (
	twoWorkloads = "Two workloads would run on one volume"
	stopFirst    = "apply stopped = true with the former names and version"
)

// slowToEnd gives the pods of a [workload] the time that a database needs for its last writes.
func slowToEnd(manifest string) string {
	return strings.Replace(manifest, "{labels:", "{annotations: {cluster.test/gone-after: 3s}, labels:", 1)
}

// serverOn returns a Deployment that never has two pods on its claim.
func serverOn(name, claim string) string {
	return slowToEnd(withPodSpec(workload("Deployment", name, "strategy: {type: Recreate},"), claimVolume(claim)))
}

func withOtherSelector(manifest string) string {
	return strings.ReplaceAll(manifest, "app: db", "app: orders")
}

// watchHolders fails the story if two pods have a claim at once. A terminating pod counts. The returned function waits
// until the watch has seen that many pods with the claim.
func (r *rig) watchHolders(claim string) (await func(pods int)) {
	r.Helper()
	events, err := r.others.Dynamic().Resource(cluster.PodType.Resource).Namespace(r.namespace).Watch(r.Context(), metav1.ListOptions{})
	r.must(err)
	r.Cleanup(events.Stop)
	holders := map[types.UID]string{}
	seen := 0
	return func(pods int) {
		r.Helper()
		defer time.AfterFunc(patience, events.Stop).Stop()
		for seen < pods {
			event := <-events.ResultChan()
			pod, ok := event.Object.(*unstructured.Unstructured)
			switch {
			case !ok:
				r.Fatalf("the watch has ended after %d of %d pods: %v", seen, pods, event)
			case event.Type == watch.Deleted:
				delete(holders, pod.GetUID())
			case event.Type == watch.Added && strings.Contains(canonical(jsonvalue.At(pod.Object, "spec", "volumes")), `"claimName":"`+claim+`"`):
				if len(holders) > 0 {
					r.Errorf("pod %s got %s beside %v", pod.GetName(), claim, slices.Collect(maps.Values(holders)))
				}
				holders[pod.GetUID()] = pod.GetName()
				seen++
			}
		}
	}
}

// holdPod keeps the only pod of a story from ending, until it is released.
func (r *rig) holdPod() (name string, release func()) {
	r.Helper()
	name = r.usedVolumes()[0].pod
	r.edit("Pod/"+name, `{"metadata": {"annotations": {"cluster.test/gone-after": "1h"}}}`)
	return name, func() {
		pods := r.others.Dynamic().Resource(cluster.PodType.Resource).Namespace(r.namespace)
		r.must(pods.Delete(r.Context(), name, *metav1.NewDeleteOptions(0)))
	}
}

func TestANewPodStartsAfterTheFormerOneHasLeftItsVolume(t *testing.T) {
	t.Parallel()
	server := uploadsClaim + serverOn("db", "uploads")
	renamed := uploadsClaim + serverOn("primary", "uploads")
	for name, test := range map[string]struct {
		pods   int
		change func(s *story)
	}{
		"a rename": {2, func(s *story) {
			s.write(renamed)
			if _, err := s.apply(); err != nil {
				s.wantError(err, twoWorkloads)
				s.switchTo(component.StatusStopped)
				s.switchTo(component.StatusReady)
			}
		}},
		"a recreation": {2, func(s *story) {
			s.write(withOtherSelector(server))
			s.mustApply()
		}},
		"its rollback": {3, func(s *story) {
			s.component.OnNotReady = component.NotReadyRollsBack
			s.write(withOtherSelector(server) + failingLater)
			_, err := s.apply()
			s.wantError(err, "was rolled back")
		}},
		"a replacement": {2, func(s *story) {
			s.deleteUnplanned()
			s.compare(0, len(s.pods("db"))) // On a busy machine, the create would be too slow to meet the pod.
			s.mustApply()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", server)
			s.component.Defaults.Update = component.UpdateRecreateIfImmutable
			s.mustApply()
			before := s.volumesByClaim()
			await := s.watchHolders("uploads")
			test.change(s)
			await(test.pods)
			s.compare(before, s.volumesByClaim())
		})
	}
}

func TestAReplacementWaitsForTheStatefulSetWhoseClaimsItKeeps(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", slowToEnd(dbWith(deletesWithSet)))
	s.mustApply()
	s.awaitOwner("data-db-0")
	before := s.volumesByClaim()
	await := s.watchHolders("data-db-0")
	s.deleteUnplanned()
	s.write(serverOn("primary", "data-db-0"))
	s.mustApply()
	await(2)
	s.compare(before, s.volumesByClaim())
}

func TestTheAdvisedStopKeepsTheVolumeOfARenamedWorkload(t *testing.T) {
	t.Parallel()
	const claim = "data-db-0"
	set := slowToEnd(dbWith(""))
	deleting := slowToEnd(dbWith(deletesWithSet))
	asking := deletable(deleting)
	own := claimNamed(claim) + serverOn("db", claim)
	renamed := withPodSpec(workload("StatefulSet", "primary", ""), claimVolume(claim))
	stop := func(s *story, former string) {
		s.write(former)
		s.switchTo(component.StatusStopped)
	}
	retaining := func(s *story) string {
		s.write(renamed)
		_, err := s.plan()
		s.wantError(err, "A PVC that is still mounted would be deleted")
		s.wantOmits(full(err), "Orphan")
		return strings.Replace(asking, "whenDeleted: Delete", s.advised(full(err), `first apply (whenDeleted: \w+)`), 1)
	}
	for name, test := range map[string]struct {
		former string
		follow func(s *story)
	}{
		"the claim of a StatefulSet": {set, func(s *story) {
			s.write(setWithClaims("primary"))
			s.wantSays(s.planWarnings(), stopFirst, "existingClaim", "a Service that selects both sends requests to both")
			stop(s, set)
		}},
		"the chart's own claim": {own, func(s *story) { stop(s, own) }},
		"whenDeleted: Delete without the annotation": {deleting, func(s *story) {
			s.awaitOwner(claim)
			stop(s, deleting)
		}},
		"Retain with the stop": {asking, func(s *story) { stop(s, retaining(s)) }},
		"Retain after the stop": {asking, func(s *story) {
			s.awaitOwner(claim)
			stop(s, asking)
			stop(s, retaining(s))
		}},
		"an orphan": {set, func(s *story) {
			s.component.Defaults.Delete = component.DeleteOrphan
			s.component.Stopped = true
			s.wantRefused(twoWorkloads, stopFirst)
			stop(s, set)
		}},
		"an orphan that owns the claim": {deleting, func(s *story) {
			s.awaitOwner(claim)
			s.component.Defaults.Delete = component.DeleteOrphan
			stop(s, deleting)
			s.write(renamed)
			s.wantSays(s.planWarnings(), "deleting it later also deletes its PVCs")
		}},
		"an interrupted stop": {own, func(s *story) {
			_, release := s.holdPod()
			s.write(own)
			s.component.Stopped = true
			s.timesOut("still terminating")
			s.write(renamed)
			s.component.Stopped = false
			s.wantRefused(twoWorkloads, "Wait until they are gone")
			release()
			s.mustPlan()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", test.former)
			s.mustApply()
			before := s.volumesByClaim()
			await := s.watchHolders(claim)
			s.write(renamed)
			s.wantRefused(twoWorkloads, "PersistentVolumeClaim/NAMESPACE/"+claim, "NAMESPACE/db still uses", stopFirst)
			test.follow(s)
			s.write(renamed)
			s.switchTo(component.StatusStopped)
			s.switchTo(component.StatusReady)
			await(2)
			s.compare(before, s.volumesByClaim())
			s.compare(claim, s.lastingClaims())
		})
	}
}

func TestAnAbsentWorkloadLeavesItsVolumeFirst(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings)
	s.create(slowToEnd(dbWith("")))
	s.mustApply()
	s.eventually("the pod runs", func() bool { return len(s.volumesByClaim()) == 1 })
	before := s.volumesByClaim()
	await := s.watchHolders("data-db-0")
	s.write("{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, annotations: {terraform-provider-component/reconcile-policy: absent}}}" +
		serverOn("primary", "data-db-0"))
	s.wantRefused(twoWorkloads, "apply this change with stopped = true")
	s.switchTo(component.StatusStopped)
	s.eventually("the former pod is gone", func() bool { return len(s.pods("db")) == 0 })
	s.switchTo(component.StatusReady)
	await(2)
	s.compare(before, s.volumesByClaim())
}

func TestAPlanRefusesOnlyASecondWriter(t *testing.T) {
	t.Parallel()
	const claim = "data-db-0"
	sidecar := mounting("metrics", claim)
	s := newRig(t).story("c", setWithClaims("db")+sidecar+uploadsClaim+mounting("shop", "uploads"))
	s.mustApply()
	s.engine = s.onlyReading()
	for name, test := range map[string]struct {
		manifests string
		refused   bool
	}{
		"the StatefulSet becomes a Deployment": {mounting("db", claim), true},
		"it becomes a DaemonSet":               {withPodSpec(workload("DaemonSet", "db", ""), claimVolume(claim)), true},
		"an existing workload gets the claim":  {mounting("shop", claim), true},
		"a workload has it already":            {sidecar, false},
		"a workload only reads it":             {mounting("viewer", claim+", readOnly: true"), false},
		"a workload has no replicas":           {withPodSpec(workload("Deployment", "db", "replicas: 0,"), claimVolume(claim)), false},
		"a CronJob mounts it":                  {nightlyDump(claim), false},
		"a Job mounts it":                      {copyJob(claim), false},
		"no replica has that claim":            {mounting("db", "data-db-1"), false},
		"the StatefulSet stays":                {setWithClaims("db") + mounting("second", claim), false},
		"a rolling Deployment is renamed":      {mounting("store", "uploads"), false},
	} {
		t.Log(name)
		s.write(uploadsClaim + test.manifests)
		if test.refused {
			s.wantRefused(twoWorkloads)
		} else {
			s.mustPlan()
		}
	}
}

func copyJob(claim string) string {
	return "\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: copy}, spec: {template: {spec: {restartPolicy: Never, " +
		"containers: [{name: x, image: 'copy:1'}], " + claimVolume(claim) + "}}}}"
}

func TestAPlanKnowsOfAnEndingPodThatItCannotList(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", setWithClaims("db"))
	s.mustApply()
	_, release := s.holdPod()
	s.scale(dbSet, "0")
	defer s.failing(http.StatusForbidden, listOf("pods"))()
	s.write(serverOn("primary", "data-db-0"))
	s.wantRefused(twoWorkloads, "Wait until they are gone")
	release()
	s.awaitReplicas(0)
	s.mustPlan()
}

func TestAPruneDoesNotWaitForTheClaimThatAFinishedJobHolds(t *testing.T) {
	t.Parallel()
	for name, set := range map[string]string{
		"all claims are deleted": dbWith(deletesWithSet),
		"another claim stays":    withPodSpec(dbWith(deletesWithSet), claimVolume("uploads")),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rest := uploadsClaim + copyJob("data-db-0")
			s := newRig(t).story("c", deletable(set)+rest)
			s.mustApply()
			s.awaitOwner("data-db-0")
			s.write(rest)
			s.mustApply()
			s.eventually("the claim is deleted", func() bool {
				claim := s.live("PersistentVolumeClaim/data-db-0")
				return claim == nil || claim.GetDeletionTimestamp() != nil
			})
		})
	}
}

func TestADestroyDoesNotWaitForThePodsOfAStatefulSet(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", setWithClaims("db"))
	s.mustApply()
	pod, release := s.holdPod()
	s.mustDestroy()
	s.mustLive("Pod/" + pod)
	release()
}

func TestAnErrorSaysThatADeletedWorkloadIsDown(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	const brief = 3 * time.Second
	server := uploadsClaim + serverOn("db", "uploads")
	timesOut := func(s *story) error {
		s.component.ReadyTimeout = brief
		_, err := s.apply()
		return err
	}
	// interrupted ends when the run has begun to watch the deleted workload.
	interrupted := func(s *story) context.Context {
		ctx, cancel := context.WithCancel(s.Context())
		s.wire.onceBefore(func(q request) bool {
			return strings.HasSuffix(q.path, "/deployments") && strings.Contains(q.query, "watch=true")
		}, cancel)
		return ctx
	}
	for name, fail := range map[string]func(s *story) error{
		"a recreation times out": timesOut,
		"its rollback times out": func(s *story) error {
			s.component.OnNotReady = component.NotReadyRollsBack
			return timesOut(s)
		},
		"a recreation is interrupted": func(s *story) error {
			approved := s.mustPlan().Preview.Planned.Objects
			_, err := s.execute(interrupted(s), approved)
			return err
		},
		"a replacement is interrupted": func(s *story) error {
			_, err := s.runDeletion(interrupted(s), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", server)
			s.component.Defaults.Update = component.UpdateRecreateIfImmutable
			s.mustApply()
			before := s.volumesByClaim()
			await := s.watchHolders("uploads")
			pod, release := s.holdPod()
			s.write(withOtherSelector(server))
			err := fail(s)
			s.wantError(err, "still terminating: "+pod, "down until the next apply")
			s.wantOmits(full(err), "finalizers")

			// A hurried user does not wait for the pod.
			s.component.OnNotReady = ""
			s.timesOut("still terminating: " + pod)
			release()
			s.mustApply()
			await(2)
			s.compare(before, s.volumesByClaim())
		})
	}
}

func TestSkipHooksPostponesTheMigrationOfAStoppedRename(t *testing.T) {
	t.Parallel()
	migration := "\n---\n" + hookJob("migrate", "pre-upgrade", "")
	s := newRig(t).chartStory("c", setWithClaims("db")+migration)
	s.mustApply()
	s.switchTo(component.StatusStopped)
	s.template(serverOn("primary", "data-db-0") + migration)
	s.component.SkipHooks = true
	s.switchTo(component.StatusStopped)
	s.switchTo(component.StatusReady)
	s.compare(true, s.live("Job.batch/migrate") == nil)

	s.component.SkipHooks = false
	s.mustApply()
	s.mustLive("Job.batch/migrate")
}

func TestAVolumeThatIsSharedAlreadyBlocksNoUpgrade(t *testing.T) {
	t.Parallel()
	set := func(name string) string {
		return withPodSpec(workload("StatefulSet", name, ""), claimVolume("uploads"))
	}
	server := func(name string) string { return serverOn(name, "uploads") }
	for name, test := range map[string]struct {
		renamed   func(name string) string
		other     string
		isRefused bool
	}{
		"a Deployment beside another writer": {server, server("api"), false},
		"a StatefulSet beside it":            {set, server("api"), true},
		"a Deployment beside its backup":     {server, nightlyDump("uploads"), true},
		"a Deployment beside a reader":       {server, mounting("api", "uploads, readOnly: true"), true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", uploadsClaim+test.other+test.renamed("core"))
			s.mustApply()
			s.write(uploadsClaim + test.other + test.renamed("gateway"))
			if test.isRefused {
				s.wantRefused(twoWorkloads)
			} else {
				s.mustApply()
			}
		})
	}
}
