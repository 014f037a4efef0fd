package engine_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// migrationChart has a Job that expires, and that reads a ConfigMap and one key of a Secret.
const migrationChart = `{apiVersion: v1, kind: ConfigMap, metadata: {name: scripts, labels: {chart: first}}, data: {sql: create}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter-one, unread: something}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {ttlSecondsAfterFinished: 3600, template: {spec: {restartPolicy: Never,
  containers: [{name: c, image: app, envFrom: [{configMapRef: {name: scripts}}],
    env: [{name: LOGIN, valueFrom: {secretKeyRef: {name: login, key: password}}}]}]}}}}`

func (s *story) expireMigration() {
	s.Helper()
	s.edit("Job.batch/migrate", `{"spec": {"ttlSecondsAfterFinished": 0}}`)
	s.eventually("the Job has expired", func() bool { return s.live("Job.batch/migrate") == nil })
}

func TestExpiredJobIsNotSkippedInSilence(t *testing.T) {
	const skipped = "1 expired Job of component NAMESPACE/c will not run again"
	s := newHelmRelease(t, "helm3", migrationChart)
	warningsWith := func(replacements ...string) string {
		s.template(strings.NewReplacer(replacements...).Replace(migrationChart))
		return s.planWarnings()
	}
	s.must(s.upgrade())
	s.expireMigration()
	s.importIt()
	s.wantOmits(warningsWith(), skipped)
	s.compare("", s.takeOver())

	s.edit("ConfigMap/scripts", `{"data": {"sql": "drifted"}}`)
	s.wantOmits(warningsWith("first", "second", "something", "another"), skipped)
	s.wantOmits(warningsWith("create", "alter", "image: app", "image: next"), skipped)
	s.wantSays(warningsWith("hunter-one", "hunter-two"), skipped, "Secret/NAMESPACE/login")
	said := warningsWith("create", "alter")
	s.wantSays(said, skipped, "ConfigMap/NAMESPACE/scripts")

	s.component.PostBuild = &component.PostBuild{Patches: []component.Patch{{
		Target: &component.PatchTarget{Kind: s.advised(said, `kind = "(.*)"`), Name: s.advised(said, `name = "(.*)"`)},
		Patch:  regexp.MustCompile(`(\w+) = `).ReplaceAllString(s.advised(said, `(?s)jsonencode\((.*),\s*\]\)`), `"$1": `) + "]",
	}}}
	s.compare("migrate", s.takeOver())
	s.wantOmits(warningsWith("create", "drop"), skipped)
	s.compare("migrate", s.takeOver())
}

func TestExpiringJobWithAReconcilePolicy(t *testing.T) {
	t.Parallel()
	for policy, want := range map[string]struct{ existing, expired, created string }{
		"on-object-change":              {"1 to update", "1 to update", ""},
		"on-object-or-component-change": {"2 to update", "1 to update, 1 to run again", "migrate"},
	} {
		t.Run(policy, func(t *testing.T) {
			t.Parallel()
			chart := strings.Replace(migrationChart, "migrate}", "migrate, annotations: {terraform-provider-component/reconcile-policy: "+policy+"}}", 1)
			s := newRig(t).chartStory("c", chart)
			s.mustApply()
			s.template(strings.Replace(chart, "create", "alter", 1))
			s.compare(want.existing, s.mustPlan().Preview.Planned.Summary)
			s.expireMigration()
			s.compare(want.expired, s.mustPlan().Preview.Planned.Summary)
			s.wantOmits(s.planWarnings(), "will not run again")
			s.compare(want.created, s.createdDuring(func() { s.mustApply() }))
		})
	}
}

func TestAdmissionGivesAJobATimeToLive(t *testing.T) {
	t.Parallel()
	chart := strings.Replace(migrationChart, "ttlSecondsAfterFinished: 3600, ", "", 1)
	s := newRig(t).chartStory("c", chart)
	s.mustApply()
	s.remove("Job.batch/migrate")
	s.eventually("the Job is gone", func() bool { return s.live("Job.batch/migrate") == nil })

	// The deleted Job had no time to live, so it returns.
	s.mutate("CREATE", "jobs", "/spec/ttlSecondsAfterFinished", "3600")
	s.compare("migrate", s.createdDuring(func() { s.mustApply() }))

	// It expires during a hook.
	s.template(chart + hookJob("hook", "pre-upgrade", ""))
	s.wire.onceBefore(writesTo("jobs/hook"), s.expireMigration)
	s.compare("hook", s.createdDuring(func() { s.mustApply() }))

	// The record remembers that after another apply.
	s.template(chart)
	s.compare("", s.createdDuring(func() { s.mustApply() }))
	s.template(strings.Replace(chart, "create", "alter", 1))
	s.wantSays(s.planWarnings(), "1 expired Job of component NAMESPACE/c will not run again")

	// A new manifest runs. It fails, so it is still due after its expiry.
	s.template(withFailingPods(strings.Replace(chart, "spec: {template", "spec: {backoffLimit: 0, template", 1)))
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/migrate")
	s.expireMigration()
	s.compare(decide.Create, actions(s.mustPlan())[s.place("Job.batch/NAMESPACE/migrate")])

	// Without a wait, it counts as done at once.
	s.component.Wait = component.WaitApplied
	_, err = s.apply()
	s.must(err)
	s.expireMigration()
	s.wantNothingToDo()

	// A deletion by hand looks like an expiry.
	s.component.Wait = component.WaitReady
	s.template(chart)
	s.compare("migrate", s.createdDuring(func() { s.mustApply() }))
	s.remove("Job.batch/migrate")
	s.wantNothingToDo()
}
