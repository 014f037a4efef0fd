package engine_test

import (
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

const (
	stoppedWorker = "Deployment.apps/NAMESPACE/worker"
	stoppedWeb    = "Deployment.apps/NAMESPACE/web"
	toZero        = `{"spec": {"replicas": 0}}`
)

var (
	twoWorkers    = workload("Deployment", "worker", "replicas: 2,")
	migrationHook = hookJob("migrate", "pre-upgrade", "")
)

// endPodsOf scales workloads to zero, and waits until their status says so, as a hook does before its migration.
func (r *rig) endPodsOf(ids ...string) {
	r.Helper()
	for _, id := range ids {
		r.edit(id, toZero)
		r.eventually("the pods are gone", func() bool { return r.field(id, "status.replicas") == nil })
	}
}

// asMigration does the work of the hook while an upgrade waits for its pod, and then lets that pod succeed or fail.
func (r *rig) asMigration(upgrade func() error, work func(), fails bool) error {
	r.Helper()
	ended := make(chan error, 1)
	go func() { ended <- upgrade() }()
	var pod string
	r.eventually("the hook runs", func() bool {
		running, err := r.others.Dynamic().Resource(cluster.PodType.Resource).Namespace(r.namespace).
			List(r.Context(), metav1.ListOptions{LabelSelector: "job-name=migrate", FieldSelector: "status.phase=Running"})
		r.must(err)
		if len(running.Items) > 0 {
			pod = running.Items[0].GetName()
		}
		return pod != "" || len(ended) > 0
	})
	if pod == "" {
		r.Fatalf("the upgrade has ended without its hook: %v", <-ended)
	}
	work()
	outcome := "null"
	if fails {
		outcome = `"exit"`
	}
	r.edit("Pod/"+pod, `{"metadata": {"annotations": {"cluster.test/fail": `+outcome+`}}}`)
	return <-ended
}

// Anchore's chart scales its Deployments to zero for a migration.
func TestAWorkloadThatAHookHasStoppedRunsAgainAsWithHelm(t *testing.T) {
	t.Parallel()
	held := strings.Replace(withFailingPods(migrationHook), "fail: exit", "fail: not-ready", 1)
	chart := func(version string) string {
		return settings + twoWorkers + strings.Replace(workload("Deployment", "web", "replicas: 1,"), "app:1", "app:"+version, 1) + held
	}
	for name, upgrade := range map[string]func(helmRelease) error{
		"Helm": func(s helmRelease) error { return s.upgrade("--atomic") },
		"the provider": func(s helmRelease) error {
			_, err := s.apply()
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", chart("1"))
			s.component.OnNotReady = component.NotReadyRollsBack
			s.unannounced = []string{s.place(stoppedWorker), s.place("ConfigMap/NAMESPACE/settings")}
			s.must(upgrade(s))
			stop := func() {
				s.endPodsOf(stoppedWorker, stoppedWeb)
				s.edit(stoppedWorker, `{"spec": {"revisionHistoryLimit": 7}}`)
			}
			wantRunning := func() {
				t.Helper()
				s.wantFields(map[string]any{
					stoppedWorker + " spec.replicas": int64(2), stoppedWeb + " spec.replicas": int64(1),
					stoppedWorker + " spec.revisionHistoryLimit": int64(7),
				})
				if name != "Helm" { // Helm's wait accepts fewer pods.
					s.wantFields(map[string]any{stoppedWorker + " status.readyReplicas": int64(2), stoppedWeb + " status.readyReplicas": int64(1)})
				}
			}

			s.template(chart("2"))
			s.must(s.asMigration(func() error { return upgrade(s) }, func() {
				stop()
				s.remove("ConfigMap/settings")
			}, false))
			wantRunning()
			s.mustLive("ConfigMap/settings")

			s.template(chart("3"))
			s.wantError(s.asMigration(func() error { return upgrade(s) }, stop, true), "rolled back")
			wantRunning()
		})
	}
}

// upgradeWithHook installs manifests, and prepares an upgrade that only adds a hook. work runs when that hook starts.
func upgradeWithHook(t *testing.T, manifests, hook string, work func(s *story)) *story {
	t.Parallel()
	s := newRig(t).chartStory("c", manifests)
	s.mustApply()
	s.template(manifests + hook)
	s.unannounced = []string{s.place(stoppedWorker), s.place(stoppedWeb)}
	s.wire.onceBefore(writesTo("jobs/migrate"), func() { work(s) })
	return s
}

func stopWorker(s *story) { s.scale(stoppedWorker, "0") }

func TestStoppedWorkloadsStartInTheirWaves(t *testing.T) {
	later := strings.Replace(workload("Deployment", "web", "replicas: 1,"), "name: web",
		"name: web, annotations: {terraform-provider-component/apply-order: '1'}", 1)
	var readyBeforeWeb any
	s := upgradeWithHook(t, twoWorkers+later, migrationHook, func(s *story) {
		stopWorker(s)
		s.scale(stoppedWeb, "0")
		s.eventually("the workers are gone", func() bool { return s.field(stoppedWorker, "status.replicas") == nil })
		s.wire.onceBefore(writesTo("deployments/web"), func() { readyBeforeWeb = s.field(stoppedWorker, "status.readyReplicas") })
	})
	s.compare("", text(s.mustApply().Warnings))
	s.compare(int64(2), readyBeforeWeb)
}

func TestAHotfixDuringAHookStaysAsDrift(t *testing.T) {
	manifests := workload("Deployment", "worker", "replicas: 2, revisionHistoryLimit: 3,") + workload("Deployment", "web", "replicas: 2,")
	s := upgradeWithHook(t, manifests, migrationHook, func(s *story) {
		s.edit(stoppedWorker, `{"spec": {"replicas": 0, "revisionHistoryLimit": 7}}`)
		s.edit(stoppedWeb, `{"spec": {"replicas": 1}}`)
	})
	result, err := s.apply()
	s.must(err)
	s.wantSays(text(result.Warnings), "edited during the apply", "revisionHistoryLimit")
	s.wantFields(map[string]any{stoppedWorker + " spec.replicas": int64(2), stoppedWeb + " spec.replicas": int64(1)})
	s.wantSays(s.plannedDetails(), "revisionHistoryLimit: 7 -> 3", "replicas: 1 -> 2")
}

func TestAWarningNamesTheWorkloadThatStaysStopped(t *testing.T) {
	t.Parallel()
	const autoscaler = `
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: worker},
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}}}`
	for name, test := range map[string]struct {
		manifests string
		ignored   component.FieldPaths
		fails     bool
		rollsBack bool
	}{
		"replicas are absent":     {manifests: workload("Deployment", "worker", "")},
		"also in a rollback":      {manifests: workload("Deployment", "worker", ""), fails: true, rollsBack: true},
		"also after a failure":    {manifests: workload("Deployment", "worker", ""), fails: true},
		"replicas are ignored":    {manifests: twoWorkers, ignored: component.FieldPaths{"Deployment.apps/*/worker": {"/spec/replicas"}}},
		"replicas are autoscaled": {manifests: twoWorkers + autoscaler},
		"it is written once":      {manifests: withReconcilePolicy("once", twoWorkers)},
	} {
		t.Run(name, func(t *testing.T) {
			hook := migrationHook
			if test.fails {
				hook = withFailingPods(hook)
			}
			s := upgradeWithHook(t, test.manifests, hook, func(s *story) { s.edit(stoppedWorker, toZero) })
			s.component.IgnoreFields = test.ignored
			if test.rollsBack {
				s.component.OnNotReady = component.NotReadyRollsBack
			}
			result, err := s.apply()
			s.compare(test.fails, err != nil)
			s.compare(int64(0), s.field(stoppedWorker, "spec.replicas"))
			s.runAdvised(strings.Replace(titled(result.Warnings, "down after its hooks"), "NUMBER", "2", 1))
			s.compare(int64(2), s.field(stoppedWorker, "spec.replicas"))
		})
	}
}

func TestARollbackStartsTheWorkloadsThatItsUpgradeWouldHaveEnded(t *testing.T) {
	stop := func(s *story) { s.endPodsOf(stoppedWorker, stoppedWeb) }
	s := upgradeWithHook(t, twoWorkers+workload("Deployment", "web", "replicas: 1,"), "", stop)
	s.component.OnNotReady = component.NotReadyRollsBack
	next := workload("Deployment", "renamed", "") + workload("Deployment", "web", "replicas: 0,")
	s.template(next + withFailingPods(migrationHook))
	_, err := s.apply()
	s.wantError(err, "was rolled back")
	s.wantFields(map[string]any{stoppedWorker + " status.readyReplicas": int64(2), stoppedWeb + " status.readyReplicas": int64(1)})

	s.template(next + migrationHook)
	s.wire.onceBefore(writesTo("jobs/migrate"), func() { stop(s) })
	s.compare("", text(s.mustApply().Warnings))
}

func TestANamespaceAdminStartsTheWorkloadThatAHookHasStopped(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", twoWorkers)
	s.engine = s.asNamespaceAdmin("blue")
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	s.unannounced = []string{s.place(stoppedWorker)}
	for _, hook := range []string{withFailingPods(migrationHook), migrationHook} {
		generation := s.mustLive(stoppedWorker).GetGeneration()
		s.template(twoWorkers + hook)
		s.wire.onceBefore(writesTo("jobs/migrate"), func() { s.endPodsOf(stoppedWorker) })
		_, err := s.apply()
		s.compare(hook == migrationHook, err == nil)
		s.compare(true, s.mustLive(stoppedWorker).GetGeneration() > generation)
		s.wantFields(map[string]any{stoppedWorker + " spec.replicas": int64(2), stoppedWorker + " status.readyReplicas": int64(2)})
	}
}

func TestAStopWinsOverAHook(t *testing.T) {
	s := upgradeWithHook(t, twoWorkers, migrationHook, stopWorker)
	s.switchTo(component.StatusStopped)
	s.compare(int64(0), s.field(stoppedWorker, "spec.replicas"))
}

func TestAPostHookMayStopAWorkload(t *testing.T) {
	s := upgradeWithHook(t, twoWorkers, hookJob("migrate", "post-upgrade", ""), func(s *story) { s.edit(stoppedWorker, toZero) })
	result, err := s.apply()
	s.must(err)
	s.wantSays(text(result.Warnings), "edited during the apply")
	s.compare(int64(0), s.field(stoppedWorker, "spec.replicas"))
}

func TestObjectsThatDoNotReturnAfterAHook(t *testing.T) {
	const expiring = `
---
{apiVersion: batch/v1, kind: Job, metadata: {name: seed},
  spec: {ttlSecondsAfterFinished: 3600, template: {spec: {restartPolicy: Never, containers: [{name: c, image: seed}]}}}}
---
`
	gone := []string{"PersistentVolumeClaim/uploads", dbSet, "Job.batch/seed", "ConfigMap/once"}
	manifests := settings + uploadsClaim + dbWith(deletesWithSet) + expiring + withReconcilePolicy("once", configMap("once"))
	s := upgradeWithHook(t, manifests, migrationHook, func(s *story) {
		for _, id := range gone {
			s.remove(id)
			s.eventually(id+" is gone", func() bool { return s.live(id) == nil })
		}
		s.remove("ConfigMap/settings")
		s.create(annotatedMap("settings", "", "rotated"))
	})
	// The story itself deletes data that no plan has named.
	result, err := s.engine.Apply(t.Context(), s.mustPlan(), nil)
	s.must(err)
	s.wantSays(text(result.Warnings), "StatefulSet.apps/NAMESPACE/db no longer exists")
	for _, id := range gone {
		if s.live(id) != nil {
			t.Errorf("%s is back", id)
		}
	}
	s.compare("rotated", s.field("ConfigMap/settings", "data.k"))
}

func TestTheApplyAfterAKillStartsTheStoppedWorkload(t *testing.T) {
	s := upgradeWithHook(t, twoWorkers, migrationHook, func(s *story) {
		s.endPodsOf(stoppedWorker)
		s.wire.refuseAfter(listOf("deployments"))
	})
	before := s.prior
	_, err := s.apply()
	s.wantError(err)
	s.wire.refuseAfter(nil)
	s.prior = before
	s.wantSays(s.plannedDetails(), "replicas: 0 -> 2")
	s.mustApply()
	s.compare(int64(2), s.field(stoppedWorker, "status.readyReplicas"))
}

// This test counts requests.
func TestOnlyAPreHookCausesAnotherRead(t *testing.T) {
	t.Parallel()
	reads := func(event string) int {
		s := newRig(t).chartStory("c", twoWorkers)
		s.mustApply()
		s.template(twoWorkers + hookJob("migrate", event, ""))
		planned := s.mustPlan()
		s.wire.clear()
		_, err := s.runApply(t.Context(), planned, nil)
		s.must(err)
		return len(s.wire.all(func(q request) bool { return q.method == http.MethodGet && strings.Contains(q.path, "/deployments") }))
	}
	// Each apply that has waited reads its objects at the end.
	if after, before := reads("post-upgrade"), reads("pre-upgrade"); after != 1 || before != 2 {
		t.Errorf("got %d reads with a post- hook and %d with a pre- hook, want 1 and 2", after, before)
	}
}
