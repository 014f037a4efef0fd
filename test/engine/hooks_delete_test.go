package engine_test

import (
	"context"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestDeleteHooks(t *testing.T) {
	testneed.In(t, testneed.Races)
	t.Parallel()
	t.Run("post-delete hooks run before their Namespace goes", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c", `
{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-own}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: NAMESPACE-own}}
`+strings.ReplaceAll(hookJob("last", "post-delete", ""), "{name: last,", "{name: last, namespace: NAMESPACE-own,"))
		s.mustApply()
		r.wire.clear()
		s.mustDestroy()
		want := []string{"configmaps/settings", "jobs/last", "namespaces/NAMESPACE-own", "secrets/component.c"}
		if diff := cmp.Diff(want, r.deletions()); diff != "" {
			t.Error(diff)
		}
	})

	t.Run("a hook that failed lets nothing be deleted, and one that ran does not run again", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c", settings+hookJob("before", "pre-delete", "")+
			strings.ReplaceAll(hookJob("after", "post-delete", ""), "template: {spec",
				"template: {metadata: {annotations: {cluster.test/fail: exit}}, spec"))
		s.mustApply()
		err := s.destroy()
		r.wantError(err, "The post-delete hooks of component", "Job.batch/NAMESPACE/after", "skip_delete_hooks = true")
		if r.live("ConfigMap/settings") != nil || r.live("Job.batch/before") != nil {
			t.Error("objects are there although they go before the post-delete hook")
		}
		if rec := s.record(); !cmp.Equal(rec.HooksDone, []string{"pre-delete"}) {
			t.Errorf("the record says that %v ran", rec.HooksDone)
		}
		err = s.destroy()
		r.wantError(err, "The post-delete hooks of component")
		if r.live("Job.batch/before") != nil {
			t.Error("the pre-delete hook ran again")
		}
		// An apply makes everything anew, and all hooks are due again.
		s.mustApply()
		if rec := s.record(); len(rec.HooksDone) > 0 || len(rec.Hooks) != 2 {
			t.Errorf("the record says that %v of %d ran", rec.HooksDone, len(rec.Hooks))
		}
		s.component.SkipDeleteHooks = true
		s.mustDestroy()
		if r.live("Job.batch/after") != nil {
			t.Error("the hook that failed is left")
		}
	})

	t.Run("an object of others under the name of a hook is not touched", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c", settings+`
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs,
  annotations: {helm.sh/hook: pre-delete, terraform-provider-component/adoption-policy: never}}}
`)
		s.mustApply()
		r.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs, namespace: NAMESPACE}, data: {k: v}}")
		err := s.destroy()
		r.wantError(err, "Object already exists", "ConfigMap/NAMESPACE/theirs")
		r.mustLive("ConfigMap/settings")
		r.remove("ConfigMap/theirs")
		s.mustDestroy()
	})

	t.Run("with delete_policy Orphan no hook runs", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c", settings+hookJob("before", "pre-delete", ""))
		s.component.Defaults.Delete = component.DeleteOrphan
		s.mustApply()
		if hooks := s.record().Hooks; len(hooks) > 0 {
			t.Errorf("the record keeps %v", hooks)
		}
		if err := s.destroy(); err != nil {
			t.Error(err)
		}
		r.mustLive("ConfigMap/settings")
		if r.live("Job.batch/before") != nil {
			t.Error("the hook ran")
		}
	})

}

func TestDeleteHooksAreKept(t *testing.T) {
	t.Parallel()
	t.Run("a hook that comes, changes or goes is something to do, and nothing is written but the record", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c", settings)
		s.mustApply()
		before := r.versions("ConfigMap/settings")
		lines := []string{"1 new", "changed Job before", "removed Job before"}
		for i, template := range []string{
			settings + hookJob("before", "pre-delete", ""), settings + hookJob("before", "pre-delete", `, helm.sh/hook-weight: "3"`), settings,
		} {
			s.template(template)
			plan := s.mustPlan()
			if plan.NothingToDo || plan.Preview.Planned.Summary != "1 to keep for the deletion" {
				t.Errorf("the plan says %q", plan.Preview.Planned.Summary)
			}
			overview, _ := plan.Preview.Overview()
			s.wantSays(overview, "Delete hooks: "+lines[i])
			s.mustApply()
		}
		if diff := cmp.Diff(before, r.versions("ConfigMap/settings")); diff != "" {
			t.Error(diff)
		}
		s.mustDestroy()
	})

	t.Run("a hook in a namespace that is gone is left out with a warning", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c",
			settings+strings.ReplaceAll(hookJob("before", "pre-delete", ""), "{name: before,", "{name: before, namespace: NAMESPACE-gone,"))
		s.mustApply()
		warnings, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
		if err != nil || len(warnings) != 1 || !strings.Contains(warnings[0].Title, "1 pre-delete hook of component") {
			t.Errorf("warnings %v, error %v", warnings, err)
		}
	})

	t.Run("hooks that were in a record that is gone are named", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.chartStory("c", settings+hookJob("before", "pre-delete", ""))
		s.mustApply()
		r.remove("Secret/component.c")
		warnings, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
		if err != nil || len(warnings) != 1 ||
			!strings.Contains(strings.Join(warnings[0].Lines, "\n"), "pre-delete Job.batch/"+r.namespace+"/before") {
			t.Errorf("warnings %v, error %v", warnings, err)
		}
		if r.live("ConfigMap/settings") != nil {
			t.Error("the object is left")
		}
	})
}

// hook-failed deletes what failed, when all about it is known; the next apply makes it anew.
func TestFailedHooksAreClearedAway(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	failing := strings.ReplaceAll(hookJob("migrate", "pre-install,pre-upgrade",
		`, helm.sh/hook-delete-policy: "before-hook-creation,hook-failed"`),
		"template: {spec", "template: {metadata: {annotations: {cluster.test/fail: exit}}, spec")
	s := r.chartStory("c", settings+failing)
	_, err := s.apply()
	r.wantError(err, "Job.batch/NAMESPACE/migrate", "exit code 1", "was deleted according to its hook-delete-policy")
	r.eventually("the hook is gone", func() bool { return r.live("Job.batch/migrate") == nil })
	s.template(settings + strings.ReplaceAll(failing, "cluster.test/fail: exit", "cluster.test/log: fine"))
	s.mustApply()
	if !s.record().Install {
		t.Error("a first installation that failed and was repaired is none any more")
	}
	s.mustDestroy()
}

// A hook that is still running has not failed, so Ctrl-C names it, and leaves it alone.
func TestAnInterruptedHookStays(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	slow := strings.ReplaceAll(hookJob("migrate", "pre-install", `, helm.sh/hook-delete-policy: hook-failed`),
		"template: {spec", "template: {metadata: {annotations: {cluster.test/ready-after: 1h}}, spec")
	s := r.chartStory("c", settings+slow)
	approved := s.mustPlan().Preview.Planned.Objects
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r.wire.onceBefore(func(q request) bool {
		return strings.HasSuffix(q.path, "/jobs") && strings.Contains(q.query, "watch=true")
	}, cancel)
	_, err := s.execute(ctx, approved)
	r.wantError(err, "The operation was interrupted", "Job.batch/NAMESPACE/migrate")
	if job := r.live("Job.batch/migrate"); job == nil || job.GetDeletionTimestamp() != nil {
		t.Error("the hook was deleted")
	}
}

// A Pod that is a hook has to run to its end, as under Helm.
func TestHookPodsRunToTheirEnd(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.chartStory("c", settings+`
---
apiVersion: v1
kind: Pod
metadata: {name: check, annotations: {helm.sh/hook: pre-install}}
spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/check:1"}]}
`)
	s.mustApply()
	if phase := r.field("Pod/check", "status.phase"); phase != "Succeeded" {
		t.Errorf("the Pod is %v", phase)
	}
	s.mustDestroy()
}
