package engine_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

const leftByHelm = "finished Helm hook without an owner"

func TestUpgradeReplacesTheHookOfARolledBackRevision(t *testing.T) {
	t.Parallel()
	app, migrate := releasedMaps("app"), hookJob("migrate", "pre-upgrade", "")
	for name, next := range map[string]string{"unchanged": migrate, "changed": strings.Replace(migrate, "hook:1", "hook:2", 1)} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", app)
			s.must(s.upgrade())
			s.template(app + migrate)
			s.must(s.upgrade())
			s.must(s.helm("rollback", "c", "1"))
			s.template(app)
			s.importIt()
			s.compare("", s.takeOver())

			s.template(app + next)
			s.wantError(errors.New(s.planText()), "Job.batch/"+s.namespace+"/migrate", leftByHelm)
			s.compare("ran again (2)", s.mustPlan().Preview.Planned.Changes["Job.batch/"+s.namespace+"/migrate"])
			s.compare("migrate", s.takeOver())
			s.wantNothingToDo()
		})
	}
}

func TestHooksReplaceThoseOfAnUninstalledRelease(t *testing.T) {
	const pod = `---
{apiVersion: v1, kind: Pod, metadata: {name: check, annotations: {helm.sh/hook: post-install}},
  spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/hook:1"}]}}`
	s := newHelmRelease(t, "helm3", releasedMaps("app")+hookJob("seed", "pre-install,post-install", "")+hookJob("backup", "pre-delete", "")+pod)
	s.must(s.upgrade())
	s.must(s.helm("uninstall", "c"))
	before := s.mustLive("Pod/check").GetUID()
	s.compare("seed app seed", s.takeOver())
	s.compare(false, s.mustLive("Pod/check").GetUID() == before)
	s.wantNothingToDo()
	s.compare("backup", s.createdDuring(s.mustDestroy))
}

// finishedJob creates a Job, and waits for its end.
func (s *story) finishedJob(name, manifest string) {
	s.Helper()
	s.create(manifest)
	s.eventually("the Job has finished", func() bool { return s.field("Job.batch/"+name, "status.completionTime") != nil })
}

func TestHookDeletesNothingButALeftoverHook(t *testing.T) {
	t.Parallel()
	hook := hookJob("seed", "pre-install", "")
	finished := func(manifest string) func(*story) { return func(s *story) { s.finishedJob("seed", manifest) } }
	for name, c := range map[string]struct {
		prepare  func(*story)
		template string
	}{
		"a Job that is no hook": {finished(strings.Replace(hook, "helm.sh/hook", "other", 1)), hook},
		"a Job of a release":    {finished(hookJob("seed", "pre-install", ", meta.helm.sh/release-name: other")), hook},
		"a Job in the place of a regular Job": {finished(hook), strings.Replace(hook, `helm.sh/hook: "pre-install"`,
			"terraform-provider-component/update-policy: recreate", 1)},
		"a hook that has not finished": {func(s *story) {
			s.create(strings.Replace(hook, "backoffLimit: 0", "backoffLimit: 0, suspend: true", 1))
		}, hook},
		"a hook that is a ConfigMap": {func(s *story) { s.create(releasedMaps("seed, annotations: {helm.sh/hook: pre-install}")) },
			releasedMaps("seed, annotations: {helm.sh/hook: pre-install}")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", c.template)
			c.prepare(s)
			s.compare(decide.Adopt, s.mustPlan().Checked.Changes[0].Action())
		})
	}
}

func TestLeftoverHookStaysWithoutConsent(t *testing.T) {
	t.Parallel()
	hook := hookJob("seed", "pre-install", "")
	s := newRig(t).chartStory("c", hook)
	approved := s.mustPlan().Preview.Planned.Objects
	s.finishedJob("seed", hook)
	_, err := s.execute(s.Context(), approved)
	s.wantError(err, "did not exist when the plan was created")

	s.component.Defaults.Adoption = component.AdoptNever
	_, err = s.plan()
	s.wantError(err, "seed", "adoption policy")

	// Another Job takes its place while the apply is running.
	s.component.Defaults.Adoption = component.AdoptIfUnowned
	planned := s.mustPlan()
	s.remove("Job.batch/seed")
	s.eventually("the Job is gone", func() bool { return s.live("Job.batch/seed") == nil })
	s.finishedJob("seed", hook)
	uid := s.mustLive("Job.batch/seed").GetUID()
	_, err = s.run(s.Context(), planned, planned.Preview.Planned.Objects)
	s.wantError(err, "The object was not changed")
	s.compare(uid, s.mustLive("Job.batch/seed").GetUID())
}

func TestAdoptionOfARunningApplicationSparesItsInstallHooks(t *testing.T) {
	t.Parallel()
	web, failed := deploymentOf("web", ""), hookJob("failed", "post-install", "")
	seed, migrate := hookJob("seed", "pre-install,post-install", ""), hookJob("migrate", "pre-install,pre-upgrade", "")
	s := newRig(t).chartStory("c", web+seed+migrate+failed)
	s.create(withFailingPods(failed))
	s.finishedJob("seed", seed)
	s.finishedJob("migrate", migrate)
	s.eventually("the Job has failed", func() bool { return diagnosis.HasFailed(s.mustLive("Job.batch/failed")) })
	listed := func() string { return fmt.Sprint(s.mustPlan().Preview.Change().Hooks) }
	before := listed()
	s.wantSays(before, "/seed, unless already run")
	s.wantOmits(before, "/migrate, unless")

	s.create(web)
	s.compare(before, listed())
	blind := s.mustPlan().Preview
	blind.Planned = preview.Describe(blind).WithoutCluster()
	s.compare(before, fmt.Sprint(blind.Change().Hooks))
	s.compare("migrate failed", s.createdDuring(func() { s.mustApply() }))
}
