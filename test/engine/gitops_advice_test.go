package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestAdviceLeavesAloneWhatFluxLeavesAlone(t *testing.T) {
	t.Parallel()
	for _, directive := range []string{"ssa: IfNotPresent", "ssa: Ignore", "reconcile: disabled"} {
		t.Run(directive, func(t *testing.T) {
			t.Parallel()
			flux := "kustomize.toolkit.fluxcd.io/" + directive
			s := newRig(t).story("c", annotatedMap("a", flux, "ours"))
			s.create(annotatedMap("a", "", "theirs"))
			s.write(annotatedMap("a", flux+", "+s.advisedAnnotation(s.planWarnings(), "reconcile-policy"), "ours"))
			s.wantNoGitOpsWarning()
			s.mustApply()
			s.wantFields(map[string]any{"ConfigMap/a data.k": "theirs"})
		})
	}
}

func TestAdviceForTheDeleteHooksOfArgoCD(t *testing.T) {
	t.Parallel()
	for event, settingsExist := range map[string]bool{"PreDelete": true, "PostDelete": false} {
		t.Run(event, func(t *testing.T) {
			t.Parallel()
			argo := "argocd.argoproj.io/hook: " + event
			s := newRig(t).chartStory("c", annotatedMap("hook", argo, "v")+settings)
			s.template(annotatedMap("hook", argo+", "+s.advised(s.planWarnings(), `(helm\.sh/hook: [\w-]+)`), "v") + settings)
			s.wantNoGitOpsWarning()
			s.mustApply()
			s.compare(true, s.live("ConfigMap/hook") == nil)

			var seen []bool
			s.wire.onceBefore(writesTo("configmaps/hook"), func() { seen = append(seen, s.live("ConfigMap/settings") != nil) })
			s.mustDestroy()
			s.compare([]bool{settingsExist}, seen)
		})
	}
}

func TestAdviceKeepsTheOrderOfArgoCD(t *testing.T) {
	t.Parallel()
	with := func(annotations string) string {
		const pod = "---\n{apiVersion: v1, kind: Pod, spec: {containers: [{name: c, image: app}]}, metadata: "
		return pod + "{name: a, annotations: {" + annotations + "}}}\n" + pod + "{name: b}}"
	}
	for directive, order := range map[string]string{"hook: PreSync": "-1", "hook: PostSync": "1", "sync-wave: '-3'": "-3"} {
		t.Run(directive, func(t *testing.T) {
			t.Parallel()
			argo := "argocd.argoproj.io/" + directive
			s := newRig(t).story("c", with(argo))
			s.write(with(argo + ", " + s.advised(s.planWarnings(), `(\S+/apply-order)`) + ": '" + order + "'"))
			s.wantNoGitOpsWarning()
			s.mustApply()
			writes := s.wire.all(func(q request) bool { return q.writes() && strings.Contains(q.path, "/pods") })
			if len(writes) == 0 || strings.Contains(writes[0], "/pods/a?") != strings.HasPrefix(order, "-") {
				t.Errorf("the pods were written in this order: %q", writes)
			}
		})
	}
}

func TestAdviceRepeatsAndDeletesAHookOfArgoCD(t *testing.T) {
	t.Parallel()
	s, annotations := newRig(t).story("c", ""), []string{"argocd.argoproj.io/hook: Sync"}
	release := func(version string, more ...string) {
		annotations = append(annotations, more...)
		s.write(annotatedMap("a", "", version) + "{apiVersion: batch/v1, kind: Job, metadata: {name: j, annotations: {" +
			strings.Join(annotations, ", ") + "}}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: app}]}}}}")
	}
	release("one")
	s.mustApply()
	release("two")
	said := s.planWarnings()
	release("two", s.advisedAnnotation(said, "reconcile-policy"), s.advisedAnnotation(said, "update-policy"))
	s.mustApply()
	uid := s.mustLive("Job.batch/j").GetUID()
	release("three")
	s.mustApply()
	s.compare(false, s.mustLive("Job.batch/j").GetUID() == uid)

	release("four", "argocd.argoproj.io/hook-delete-policy: HookSucceeded")
	release("four", s.advised(s.planWarnings(), `(\S+/purge-order)`)+": '0'")
	s.mustApply()
	s.compare(true, s.live("Job.batch/j") == nil)
}

func TestAdviceForTheFailureHookOfArgoCD(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", annotatedMap("a", "argocd.argoproj.io/hook: SyncFail", "good"))
	s.component.OnNotReady = component.NotReadyPolicy(s.advised(s.planWarnings(), `on_not_ready = "(\w+)"`))
	s.component.FailedWhen = component.Conditions{"ConfigMap/*/a": "object.data.k == 'bad'"}
	s.write(annotatedMap("a", "", "good"))
	s.mustApply()
	s.write(annotatedMap("a", "", "bad"))
	_, err := s.apply()
	s.wantError(err, "was rolled back")
	s.wantFields(map[string]any{"ConfigMap/a data.k": "good"})
}
