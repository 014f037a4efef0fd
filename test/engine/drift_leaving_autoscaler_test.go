package engine_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const leavingScaler = "HorizontalPodAutoscaler.autoscaling/web"

func deletesAutoscaler(q request) bool {
	return q.method == http.MethodDelete && writesTo("horizontalpodautoscalers/web")(q)
}

// awaitScaled waits for Kubernetes' own autoscaler, which acts every 15 seconds.
func (r *rig) awaitScaled(id string, replicas int64) {
	r.eventuallyQuiet(func() bool { return r.field(id, "spec.replicas") == replicas })
}

func newAutoscaled(t *testing.T) autoscaled {
	t.Parallel()
	s := autoscaled{newRig(t).story("c", "")}
	s.deploy("", 1)
	return s
}

// scalesLast lets the autoscaler set two replicas right before its deletion.
func (a autoscaled) scalesLast() {
	a.wire.onceBefore(deletesAutoscaler, func() { a.scale(scaledWeb, "2") })
}

func TestALeavingAutoscalerOfKubernetes(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for name, failsFirst := range map[string]bool{"in one apply": false, "after a failed apply": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := autoscaled{newRig(t).story("c", workload("Deployment", "web", "")+autoscalerAt("Deployment", "web", "1"))}
			s.mustApply()
			fixed := workload("Deployment", "web", "replicas: 3,")
			if failsFirst {
				s.write(fixed + failingLater)
				_, err := s.apply()
				s.wantError(err, "check")
				s.unannounced = []string{s.place("Deployment.apps/NAMESPACE/web")} // The plan may find it unchanged.
			}
			s.write(fixed)
			s.wire.onceBefore(deletesAutoscaler, func() { s.awaitScaled(scaledWeb, 1) })
			s.compare("", text(s.mustApply().Warnings))
			s.wantFields(map[string]any{scaledWeb + " spec.replicas": int64(3), scaledWeb + " status.readyReplicas": int64(3)})
		})
	}
}

func TestAWorkloadThatOthersHaveReplacedKeepsItsReplicas(t *testing.T) {
	t.Parallel()
	own := workload("Deployment", "web", "replicas: 1,")
	s := newRig(t).story("c", own+autoscalerAt("Deployment", "web", "1"))
	s.mustApply()

	s.write(own)
	s.unannounced = []string{s.place("Deployment.apps/NAMESPACE/web")} // The planned update finds its workload gone.
	s.wire.onceBefore(deletesAutoscaler, func() {
		s.remove(scaledWeb)
		s.create(workload("Deployment", "web", "replicas: 0,"))
	})
	_, err := s.apply()
	s.must(err)
	s.wantFields(map[string]any{scaledWeb + " spec.replicas": int64(0)})
}

func TestALeavingAutoscalerReturnsTheField(t *testing.T) {
	t.Parallel()
	for _, policy := range []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateSSAMerge, component.UpdateReplace} {
		t.Run(string(policy), func(t *testing.T) {
			s := newAutoscaled(t)
			s.component.Defaults.Update = policy
			s.scale(scaledWeb, "2")
			s.write(workload("Deployment", "web", "replicas: 3,"))
			s.wantNoWarning()
			s.scalesLast()
			s.mustApply()
			s.wantReplicas(3)
			s.settles()

			s.write(workload("Deployment", "web", ""))
			s.mustApply()
			s.wantReplicas(1)
		})
	}
}

func TestALeavingAutoscalerAndReplicasThatStay(t *testing.T) {
	t.Parallel()
	fixed := workload("Deployment", "web", "replicas: 3, revisionHistoryLimit: 4,")
	for name, prepare := range map[string]func(autoscaled){
		"the manifest has none": func(s autoscaled) { s.write(workload("Deployment", "web", "")) },
		"it has a successor":    func(s autoscaled) { s.write(fixed + strings.Replace(webAutoscaler, "{name: web}", "{name: next}", 1)) },
		"they are ignored": func(s autoscaled) {
			s.component.IgnoreFields = map[string][]string{"Deployment.apps/*/web": {"/spec/replicas"}}
		},
		"the workload is written once": func(s autoscaled) { s.write(withReconcilePolicy("once", fixed)) },
		"the autoscaler is orphaned": func(s autoscaled) {
			s.edit(leavingScaler, `{"metadata": {"annotations": {"terraform-provider-component/delete-policy": "orphan"}}}`)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newAutoscaled(t)
			s.write(fixed)
			prepare(s)
			s.wire.onceBefore(writesTo("horizontalpodautoscalers/web"), func() { s.scale(scaledWeb, "2") })
			_, err := s.apply()
			s.must(err)
			s.wantReplicas(2)
		})
	}
}

func TestALeavingAutoscalerOfAHelmRelease(t *testing.T) {
	release := newHelmRelease(t, "helm3", workload("Deployment", "web", "")+webAutoscaler)
	release.must(release.upgrade())
	release.importIt()
	s := autoscaled{release.story}
	s.template(workload("Deployment", "web", "replicas: 3,"))
	s.scalesLast()
	s.mustApply()
	s.wantReplicas(3)
}

func TestALeavingAutoscalerOfOthers(t *testing.T) {
	t.Parallel()
	s := autoscaled{newRig(t).story("c", workload("Deployment", "web", "replicas: 3,")+withReconcilePolicy("absent", webAutoscaler))}
	s.create(webAutoscaler)
	s.scalesLast()
	s.mustApply()
	s.wantReplicas(3)
}

func TestALeavingAutoscalerAndAnEditDuringTheApply(t *testing.T) {
	s := newAutoscaled(t)
	s.write(workload("Deployment", "web", "replicas: 3, revisionHistoryLimit: 4,"))
	s.wire.onceBefore(deletesAutoscaler, func() {
		s.scale(scaledWeb, "2")
		s.edit(scaledWeb, `{"spec": {"revisionHistoryLimit": 5}}`)
	})
	result, err := s.apply()
	s.must(err)
	s.wantSays(text(result.Warnings), "edited during the apply", "revisionHistoryLimit")
	s.wantFields(map[string]any{scaledWeb + " spec.replicas": int64(3), scaledWeb + " spec.revisionHistoryLimit": int64(5)})
}

func TestALeavingAutoscalerAndPodsThatDoNotStart(t *testing.T) {
	s := newAutoscaled(t)
	const timeout = 15 * time.Second
	s.component.ReadyTimeout = timeout
	s.component.OnNotReady = component.NotReadyRollsBack
	s.write(workload("Deployment", "web", "replicas: 3,"))
	var pruned time.Time
	s.wire.onceBefore(deletesAutoscaler, func() {
		s.scale(scaledWeb, "2")
		s.eventuallyQuiet(func() bool { return len(s.pods("web")) == 2 })
		s.edit(scaledWeb, `{"spec": {"minReadySeconds": 500}}`)
		pruned = time.Now()
	})
	result, err := s.apply()
	s.wantError(err, "deleted an autoscaler", "run terraform apply again")
	if waited := time.Since(pruned); waited < timeout {
		t.Errorf("the further wait has got only %s", waited)
	}
	s.compare(false, result.RolledBack)
	s.wantReplicas(3)

	s.edit(scaledWeb, `{"spec": {"minReadySeconds": null}}`)
	s.component.ReadyTimeout = patience
	s.mustApply()
}

// newAutoscaledDatabase runs two replicas, whose claims Kubernetes deletes when it scales down.
func newAutoscaledDatabase(t *testing.T, autoscaler string) *story {
	t.Parallel()
	s := newRig(t).story("c", dbWith("replicas: 2,"+deletesScaled)+autoscaler)
	s.mustApply()
	return s
}

func TestALeavingAutoscalerDoesNotFightOverClaims(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		replicas string
		failure  component.NotReadyPolicy
		claims   string
	}{
		"below its minimum":    {"1", "", "data-db-0"},
		"above its maximum":    {"3", "", "data-db-0 data-db-1 data-db-2"},
		"after a failed apply": {"1", component.NotReadyIsError, "data-db-0"},
		"after a rollback":     {"1", component.NotReadyRollsBack, "data-db-0"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newAutoscaledDatabase(t, autoscalerAt("StatefulSet", "db", "2"))
			volumes := s.volumesByClaim()
			fixed := dbWith("revisionHistoryLimit: 4, replicas: " + c.replicas + "," + deletesScaled)
			if c.failure != "" {
				s.component.OnNotReady = c.failure
				s.write(fixed + failingLater)
				_, err := s.apply()
				s.wantError(err, "check")
			}
			s.write(fixed)
			s.wire.onceBefore(deletesAutoscaler, func() {
				s.wantFields(map[string]any{dbSet + " spec.replicas": int64(2), dbSet + " spec.revisionHistoryLimit": int64(4)})
				s.compare(volumes, s.volumesByClaim())
			})
			s.mustApply()
			s.compare(c.claims, s.lastingClaims())
		})
	}
}

func TestALeavingAutoscalerAddsAClaimThatNoPlanHasNamed(t *testing.T) {
	s := newAutoscaledDatabase(t, strings.Replace(webAutoscaler, "Deployment, name: web", "StatefulSet, name: db", 1))
	s.write(dbWith("replicas: 1," + deletesScaled))
	s.wire.onceBefore(deletesAutoscaler, func() {
		s.scale(dbSet, "3")
		s.eventuallyQuiet(func() bool { return s.field(dbSet, "status.readyReplicas") == int64(3) })
	})
	_, err := s.apply()
	s.wantError(err, "Data would be deleted without approval", "data-db-2", "run terraform plan again")
	s.compare("data-db-0 data-db-1 data-db-2", s.lastingClaims())

	s.wantSays(s.planWarnings(), "deleted with their data", "data-db-1", "data-db-2")
	s.mustApply()
	s.compare("data-db-0", s.lastingClaims())
}

func TestALeavingAutoscalerThatIsGoneDelaysNothing(t *testing.T) {
	s := newAutoscaledDatabase(t, autoscalerAt("StatefulSet", "db", "2"))
	s.remove(leavingScaler)
	s.write(dbWith("replicas: 1,"+deletesScaled) + failingLater)
	_, err := s.apply()
	s.wantError(err, "check")
	s.wantFields(map[string]any{dbSet + " spec.replicas": int64(1)})
}

func TestALeavingAutoscalerAndARecreatedStatefulSet(t *testing.T) {
	s := newAutoscaledDatabase(t, autoscalerAt("StatefulSet", "db", "2"))
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.write(strings.Replace(dbWith("replicas: 3,"+deletesScaled), "serviceName: db", "serviceName: peers", 1))
	s.wire.onceBefore(deletesAutoscaler, func() { s.compare("data-db-0 data-db-1", s.lastingClaims()) })
	s.mustApply()
	s.compare("data-db-0 data-db-1 data-db-2", s.lastingClaims())
}

func TestALeavingAutoscalerAndARunThatIsKilledInThePrune(t *testing.T) {
	s := newAutoscaledDatabase(t, autoscalerAt("StatefulSet", "db", "2"))
	s.write(dbWith("replicas: 1," + deletesScaled))
	saved := *s.prior
	s.component.ReadyTimeout = promptly
	s.wire.refuseAfter(deletesAutoscaler)
	if _, err := s.apply(); err == nil {
		t.Fatal("the run was not killed")
	}
	s.wire.refuseAfter(nil)
	s.component.ReadyTimeout = patience
	s.prior = &saved
	s.wantSays(s.planWarnings(), "deleted with its data", "data-db-1")
	s.mustApply()
	s.compare(int64(1), s.field(dbSet, "spec.replicas"))
}
