package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/internal/threat"
	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

const seedJob = "Job.batch/seed"

var allowingClusterChange = engine.Options{Settings: session.Options{AllowClusterChange: true}}

func installedServer(t *testing.T, chart serverChart) *story {
	t.Parallel()
	s := newRig(t).serverStory(chart)
	s.wantApplyCreates("seed")
	return s
}

// wantApplyCreates checks the Jobs and ConfigMaps that a successful apply creates.
func (s *story) wantApplyCreates(names string) {
	s.Helper()
	s.compare(names, s.createdDuring(func() { s.mustApply() }))
}

// loseServer deletes the record and the namespaced objects of a chart, except for its claim.
func (s *story) loseServer(chart serverChart) {
	s.Helper()
	s.loseObjects(serverRecord, seedJob, "Secret/login", "ServiceAccount/server", chart.workload())
}

// restoreWarning returns the only warning of a refresh.
func (s *story) restoreWarning() string {
	s.Helper()
	warnings := s.warningsOfRefresh()
	if len(warnings) != 1 || warnings[0].Threat != threat.LostVolume {
		s.Fatalf("want one warning about data, got:\n%s", text(warnings))
	}
	said := text(warnings)
	s.wantSays(said, "restore its backup first", "before you apply", "if the chart generates passwords",
		"Released", "Check status and recover")
	s.wantOmits(said, "-replace", "empty")
	return said
}

func TestWhatKeepsAComponentInstalledWithoutItsRecord(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for name, c := range map[string]struct {
		manifests string
		prepare   func(*story)
		creates   string
	}{
		"a workload":        {manifests: deploymentOf("web", "")},
		"a claim":           {manifests: volumeClaim},
		"a custom resource": {manifests: appWidget},
		"a claim without labels": {
			manifests: volumeClaim,
			prepare:   func(s *story) { s.edit(dataClaim, `{"metadata": {"labels": null}}`) },
		},
		"only the claim of a template": {
			manifests: setWithClaims("db"),
			prepare:   func(s *story) { s.loseObjects("StatefulSet.apps/db") },
		},
		"the claim of a template that the state has forgotten": {
			manifests: setWithClaims("db"),
			prepare: func(s *story) {
				s.loseObjects("StatefulSet.apps/db")
				s.refresh()
			},
		},
		"a workload that has lost its claim": {
			manifests: volumeClaim + "\n---" + deploymentOf("web", ""),
			prepare:   func(s *story) { s.loseObjects(dataClaim) },
		},
		"a claim that returns after a stored refresh": {
			manifests: settings + "\n---\n" + volumeClaim,
			prepare: func(s *story) {
				saved := backup.Take(s.T, s.others.Dynamic(), s.namespace)
				s.loseObjects(dataClaim)
				s.refresh()
				s.unannounced = []string{s.place("PersistentVolumeClaim/NAMESPACE/data")} // The state has forgotten it.
				saved.Restore(s.T, s.others.Dynamic(), nil)
			},
		},
		"not a ConfigMap":  {manifests: settings, creates: "seed"},
		"not for a create": {manifests: volumeClaim, prepare: func(s *story) { s.prior = nil }, creates: "seed"},
		"not for a move":   {manifests: volumeClaim, prepare: func(s *story) { s.elsewhere(allowingClusterChange) }, creates: "seed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			if c.manifests == appWidget {
				r.installWidgets()
			}
			s := r.chartStory("c", c.manifests+hookJob("seed", "post-install", ""))
			s.mustApply()
			s.loseObjects(serverRecord, seedJob)
			if c.prepare != nil {
				c.prepare(s)
			}
			s.wantApplyCreates(c.creates)
		})
	}
}

func TestOtherHooksReturnWithoutTheRecord(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", volumeClaim+hookJob("seed", "pre-install", "")+hookJob("both", "pre-install,pre-upgrade", "")+
		"---\n{apiVersion: v1, kind: Secret, metadata: {name: token, annotations: {helm.sh/hook: pre-install}}}")
	s.mustApply()
	s.loseObjects(serverRecord, seedJob, "Job.batch/both", "Secret/token")
	s.wantOmits(text(s.warningsOfRefresh()), "backup")
	s.wantApplyCreates("both")
	s.mustLive("Secret/token")
}

func TestTheNewRecordStaysInstalled(t *testing.T) {
	s := installedServer(t, serverChart{version: 1})
	s.template(serverChart{version: 2, failing: "migrate"}.template())
	for range 2 { // The second time, the migration is pending.
		s.loseObjects(serverRecord)
		s.compare("migrate", s.createdDuring(func() {
			_, err := s.apply()
			s.wantError(err, "pre-upgrade hook")
		}))
	}
	s.template(serverChart{version: 3}.template())
	s.unannounced = s.serverObjects() // The failed applies have not entered them in the new record.
	s.wantApplyCreates("migrate")
	s.unannounced = nil

	s.loseObjects(serverRecord)
	s.switchTo(component.StatusStopped)
	s.component.Stopped = false
	s.template(serverChart{version: 4}.template())
	s.wantApplyCreates("migrate")
}

func TestARepeatedInstallationContinuesAfterItsFailure(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+
		strings.Replace(hookJob("seed", "post-install", ""), "restartPolicy", "serviceAccountName: seeder, restartPolicy", 1))
	s.create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: seeder}}")
	s.mustApply()
	s.loseObjects(serverRecord, seedJob, "ServiceAccount/seeder")
	s.timesOut("Job.batch/NAMESPACE/seed")
	s.template(settings + hookJob("seed", "post-install", ""))
	s.wantApplyCreates("seed")
}

func TestAReplacementWithoutTheRecord(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", volumeClaim+
		"\n---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, ports: [{port: 80}]}}")
	s.mustApply()
	s.applyStatus("cloud", "Service/web", `{"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}]}}`)
	s.loseObjects(serverRecord)
	s.refresh()
	for name, options := range map[string]plan.Options{
		"-replace": {Replaces: &s.prior.Private},
		"a taint":  {IsReplaced: func(owner string) bool { return owner == s.prior.Private.Owner }},
	} {
		planned, err := s.engine.Plan(t.Context(), s.component, nil, options)
		s.must(err)
		if entry, known := planned.Preview.Planned.KnownChanges()[s.place("PersistentVolumeClaim/NAMESPACE/data")]; known {
			t.Errorf("%s: the plan promises %q for a claim that stays", name, entry)
		}
		s.wantSays(text(planned.Checked.Warnings), "will lose its load balancer")
	}
}

func TestTheWarningToRestoreFirst(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	t.Run("nothing is left", func(t *testing.T) {
		s := installedServer(t, serverChart{statefulSet: true})
		s.loseNamespace()
		s.wantOmits(s.restoreWarning(), "state rm", "skip_hooks")

		s.component.Suspend = true
		_, err := s.apply()
		s.wantError(err, "The namespace of a suspended component does not exist", "restore its backup", "remove suspend")
		s.component.Suspend = false
		s.wantApplyCreates("seed")
	})
	t.Run("a ClusterRole is left", func(t *testing.T) {
		chart := serverChart{clusterRole: true}
		s := installedServer(t, chart)
		s.loseServer(chart)
		s.loseObjects(chart.claim())
		s.wantSays(s.restoreWarning(), "If no data is left", "terraform state rm")
		s.wantOmits(s.plannedDetails(), "post-install") // Only the user decides that.
		const role = "ClusterRole.rbac.authorization.k8s.io/NAMESPACE"
		uid := s.mustLive(role).GetUID()
		s.prior = nil
		s.wantApplyCreates("seed")
		s.compare(uid, s.mustLive(role).GetUID())
	})
	for name, chart := range map[string]serverChart{"a claim is left": {}, "the claim of a template is left": {statefulSet: true}} {
		t.Run(name, func(t *testing.T) {
			s := installedServer(t, chart)
			secret, password := s.mustLive("Secret/login"), s.serverPassword()
			s.loseServer(chart)
			said := s.restoreWarning()
			s.wantSays(said, "skip_hooks = true")
			s.wantOmits(said, "state rm")
			backup.RestoreObject(t, s.client(secret), secret)
			s.component.SkipHooks = true
			s.wantApplyCreates("")
			s.component.SkipHooks = false
			chart.version++
			s.template(chart.template())
			s.wantApplyCreates("migrate")
			s.compare(password, s.serverPassword())
		})
	}
	t.Run("the cluster is new", func(t *testing.T) {
		s := installedServer(t, serverChart{})
		s.loseObjects(serverRecord)
		s.wantOmits(text(s.warningsOfRefresh()), "backup")
		s.elsewhere(allowingClusterChange)
		s.wantSays(s.restoreWarning(), "will move to a different cluster", "remain there")

		planned, err := engine.Offline(allowingClusterChange).Plan(t.Context(), s.component, s.prior, plan.Options{})
		s.must(err)
		s.wantSays(text(planned.Checked.Warnings), "may move to a different cluster: restore its backup first", "-target")
	})
}

func TestTheWarningToRestoreFirstWithoutOwnClaims(t *testing.T) {
	t.Parallel()
	const volume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAMESPACE}, spec: {storageClassName: NAMESPACE,
  accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}`
	for name, c := range map[string]struct {
		left string
		says []string
	}{
		"nothing is left":            {},
		"a ClusterRole is left":      {serverRole, []string{"backup", "state rm"}},
		"a PersistentVolume is left": {volume, []string{"backup", "skip_hooks"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", c.left+"\n---"+deploymentOf("web", "")+hookJob("seed", "post-install", ""))
			for _, obj := range s.parse(c.left) {
				s.leaves(obj)
			}
			s.mustApply()
			s.loseObjects(serverRecord, seedJob, "Deployment.apps/web")
			said := text(s.warningsOfRefresh())
			for _, advice := range []string{"backup", "state rm", "skip_hooks"} {
				if strings.Contains(said, advice) != slices.Contains(c.says, advice) {
					t.Errorf("want only %q, got:\n%s", c.says, said)
				}
			}
		})
	}
}

func TestASuspendedComponentLosesItsRecord(t *testing.T) {
	s := installedServer(t, serverChart{version: 1})
	password := s.serverPassword()
	s.loseObjects(serverRecord, seedJob)
	s.component.Suspend = true
	s.mustApplyAgain()
	s.wantNothingToDo()
	s.wantSays(text(s.warningsOfRefresh()), "The next apply without suspend recreates it")
	s.component.Suspend = false
	s.template(serverChart{version: 2}.template())
	s.wantApplyCreates("migrate")
	s.compare(password, s.serverPassword())
}
