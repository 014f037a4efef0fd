package engine_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const (
	afterEachDeployment = "post-install,post-upgrade"
	keptEditsTitle      = "keeps the edits of its hooks"
)

// errandStory is a chart with a ConfigMap that tells its version, a target, and a hook that works on the target.
type errandStory struct {
	*story
	target errandTarget
	hooks  string
}

func newErrandStory(t *testing.T, target errandTarget) *errandStory {
	t.Parallel()
	s := &errandStory{story: newRig(t).story("c", ""), target: target}
	if target.isClusterWide {
		s.leaves(s.named(target.id))
	}
	return s
}

func (s *errandStory) addHook(hook workingHook, work func(hookAccount) error) {
	s.hooks += s.giveWork(hook, work)
}

// use selects a version of the chart. The manifest of the target stays the same.
func (s *errandStory) use(version int) {
	s.component.Source = errandChart{target: s.target, isInCRDs: s.target == errandCRD}.files(s.rig, version, s.hooks)
}

// deploy applies a version, after which the plan is empty. It returns the warnings of the apply.
func (s *errandStory) deploy(version int) string {
	s.Helper()
	s.use(version)
	return text(s.mustApply().Warnings)
}

func (s *errandStory) wantClosed(want bool) {
	s.Helper()
	if got := s.target.isClosed(s.mustLive(s.target.id)); got != want {
		s.Errorf("the gate is closed: %t, want %t", got, want)
	}
}

// wantHookRuns applies the component, and checks whether that runs the hook of the target.
func (s *errandStory) wantHookRuns(want bool) {
	s.Helper()
	created := s.createdDuring(func() { s.mustApply() })
	if got := strings.Contains(created, "errand"); got != want {
		s.Errorf("the hook has run: %t, want %t", got, want)
	}
}

// withEnforcingHook returns a chart whose post- hook closes the gate of the target.
func withEnforcingHook(t *testing.T, target errandTarget) *errandStory {
	s := newErrandStory(t, target)
	s.addHook(target.hook(afterEachDeployment, "get, patch"), target.closeGate)
	return s
}

func TestAHookFailsIfItsRoleForbidsItsWork(t *testing.T) {
	s := newErrandStory(t, errandConfigMap)
	s.addHook(s.target.hook(afterEachDeployment, "get"), s.target.closeGate)
	s.use(1)
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/errand", "the Job failed")
	s.wantClosed(false)
}

// SPIRE's webhook fails open during an upgrade. One hook opens it, and another closes it again.
func TestAWebhookStaysAsItsHookHasLeftIt(t *testing.T) {
	s := withEnforcingHook(t, errandWebhook)
	opening := s.target.hook("pre-upgrade", "get, patch")
	opening.name = "open"
	s.addHook(opening, func(as hookAccount) error { return as.patch(s.target.id, s.target.gate, "Ignore") })

	s.wantSays(s.deploy(1), keptEditsTitle, "failurePolicy (by kubectl-patch), while Job.batch/NAMESPACE/errand ran")
	s.wantSays(s.deploy(2), keptEditsTitle)

	// The reapply interval has passed at each apply. Neither of these runs a hook.
	s.spare(unnoticed, s.target.id)
	s.mustApply()
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.mustApply()
	s.wantClosed(true)

	s.involve(s.target.id)
	s.mustDestroy()
}

func TestAKeptEditLastsUntilTheNextUpgradeUnlessItIsIgnored(t *testing.T) {
	s := newErrandStory(t, errandConfigMap)
	s.addHook(s.target.hook(afterEachDeployment, "get, patch"), s.target.closeGate)
	s.wantSays(s.deploy(1), "The next upgrade resets them", "use ignore_fields")

	s.use(2)
	s.wantSays(s.planWarnings(), "resets the edits of hooks", "kubectl-patch while Job.batch/NAMESPACE/errand ran", ".data.gate")
	s.wantOmits(s.planWarnings(), "modified outside Terraform")
	s.mustApply()
	s.wantClosed(true)

	s.component.IgnoreFields = component.FieldPaths{"ConfigMap/*/target": {s.target.gate}}
	s.unannounced = []string{s.place(s.target.id)} // The field only leaves the state.
	s.wantHookRuns(false)
	s.compare("", s.deploy(3))
	s.edit(s.target.id, levelHotfix)
	s.wantHookRuns(false)
	s.wantClosed(true)
}

func TestTheReapplyIntervalSparesAKeptEdit(t *testing.T) {
	s := withEnforcingHook(t, errandConfigMap)
	s.deploy(1)

	// In another object, the interval would remove the label in an apply that has other work.
	s.edit(s.target.id, `{"metadata": {"labels": {"added": "by-hand"}}}`)
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.wantHookRuns(false)
	s.wantClosed(true)
	s.compare("by-hand", s.mustLive(s.target.id).GetLabels()["added"])

	// With this policy, the label is drift.
	s.component.Reconcile = component.ReconcileExact
	s.wantHookRuns(true)
	s.wantClosed(true)
	s.compare("", s.mustLive(s.target.id).GetLabels()["added"])
}

func TestTheWarningAboutAKeptEditShowsNoSecret(t *testing.T) {
	secret := errandSecret
	secret.body = "apiVersion: v1, kind: Secret, stringData: {gate: wide-open}"
	s := withEnforcingHook(t, secret)
	said := s.deploy(1)
	s.wantSays(said, keptEditsTitle, ".data.gate")
	s.wantOmits(said, secret.closed, "tightly-shut", "wide-open", "d2lkZS1vcGVu")
	s.mustApply()
	s.wantClosed(true)
}

func TestAHotfixAroundAHookThatPatchesIsDrift(t *testing.T) {
	t.Parallel()
	for name, weight := range map[string]int{"before the hook": -5, "after the hook": 5} {
		t.Run(name, func(t *testing.T) {
			s := withEnforcingHook(t, errandConfigMap)
			s.addHook(workingHook{name: "moment", events: "post-install", weight: weight}, func(hookAccount) error {
				s.edit(s.target.id, levelHotfix)
				return nil
			})
			s.use(1)
			result, err := s.apply()
			s.must(err)
			s.wantSays(text(result.Warnings), "edited during the apply", "level")
			s.wantOmits(text(result.Warnings), keptEditsTitle)
			s.wantSays(s.plannedDetails(), "debug")
		})
	}

	t.Run("after a saved plan", func(t *testing.T) {
		s := newErrandStory(t, errandConfigMap)
		s.addHook(s.target.hook("post-upgrade", "get, patch"), s.target.closeGate)
		s.withinReapplyInterval()
		s.deploy(1)

		s.use(2)
		saved := s.mustPlan()
		s.edit(s.target.id, levelHotfix)
		result, err := s.applyApproved(t.Context(), saved)
		s.must(err)
		s.wantOmits(text(result.Warnings), keptEditsTitle)
		s.wantSays(s.plannedDetails(), "debug")
	})
}

func TestAHotfixDuringAHookIsDriftUnlessKubectlHasSetAValue(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ manager, patch string }{
		"the web page of Argo CD sets a value": {"argocd-server", `{"data": {"gate": "hotfix"}}`},
		"Helm sets a value":                    {"helm", `{"data": {"gate": "hotfix"}}`},
		"somebody removes a value":             {"kubectl-edit", `{"data": {"gate": null}}`},
	} {
		t.Run(name, func(t *testing.T) {
			s := newErrandStory(t, errandConfigMap)
			s.addHook(s.target.hook(afterEachDeployment, "get, patch"), func(hookAccount) error {
				s.editAs(c.manager, s.target.id, c.patch)
				return nil
			})
			s.use(1)
			result, err := s.apply()
			s.must(err)
			s.wantOmits(text(result.Warnings), keptEditsTitle)
			s.wantSays(s.plannedDetails(), "target", "gate")
		})
	}
}

func TestAnEditDuringAHookIsKeptOnlyInTheObjectsOfItsRole(t *testing.T) {
	s := newErrandStory(t, errandSecret)
	s.addHook(s.target.hook(afterEachDeployment, "get, patch"), func(as hookAccount) error {
		s.edit("ConfigMap/main", `{"data": {"version": "hotfix"}}`)
		s.edit(s.target.id, levelHotfix)
		return s.target.closeGate(as)
	})
	s.use(1)
	result, err := s.apply()
	s.must(err)
	s.wantSays(titled(result.Warnings, keptEditsTitle), "Secret/NAMESPACE/target", "level", "kubectl-edit")
	s.wantSays(titled(result.Warnings, "edited during the apply"), "ConfigMap/NAMESPACE/main")
	s.wantSays(s.plannedDetails(), "hotfix")
	s.wantOmits(s.plannedDetails(), "target")
}

func TestARollbackRestoresAKeptEdit(t *testing.T) {
	s := withEnforcingHook(t, errandWebhook)
	s.component.OnNotReady = component.NotReadyRollsBack
	s.deploy(1)

	failing := withFailingPods(hookJob("verify", "post-upgrade", `, helm.sh/hook-weight: "-20"`))
	s.component.Source = errandChart{target: s.target, changesTarget: true}.files(s.rig, 2, s.hooks+failing)
	_, err := s.apply()
	s.wantError(err, "rolled back")
	s.wantClosed(true)

	s.deploy(1)
	s.wantClosed(true)
}

// The test checks which requests are sent.
func TestOnlyAHookWithRightsOnTheChartsObjectsCostsRequests(t *testing.T) {
	t.Parallel()
	reads := func(t *testing.T, events, verbs string) int {
		s := &errandStory{story: newRig(t).story("c", "").withinReapplyInterval(), target: errandConfigMap}
		s.addHook(s.target.hook(events, verbs), doNothing)
		s.deploy(1)
		s.use(2)
		s.wire.clear()
		_, err := s.apply()
		s.must(err)
		return len(s.wire.all(func(q request) bool {
			return q.method == http.MethodGet && strings.Contains(q.path, "/configmaps")
		}))
	}

	withoutRights := reads(t, "post-upgrade", "")
	for verbs, more := range map[string]int{"get, list, delete": 0, `"*"`: 0, "patch": 2} {
		if got := reads(t, "post-upgrade", verbs); got != withoutRights+more {
			t.Errorf("a hook that may %s causes %d reads, and one without rights %d", verbs, got, withoutRights)
		}
	}
}

// kube-webhook-certgen closes a webhook that its chart renders open.
func TestTheWorkOfAHooksProgramOutlastsTheReapplyInterval(t *testing.T) {
	s := newErrandStory(t, errandConfigMap)
	s.component.Defaults.ReapplyInterval = time.Nanosecond
	const program = "kube-webhook-certgen"
	s.addHook(s.target.hook(afterEachDeployment, "get, update"), func(hookAccount) error {
		s.editAs(program, s.target.id, `{"data": {"gate": "closed"}}`)
		return nil
	})
	s.wantSays(s.deploy(1), keptEditsTitle, "gate (by kube-webhook-certgen)")

	s.spare(unnoticed, s.target.id)
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.mustApply()
	s.wantClosed(true)

	// Outside of an apply, the same program causes drift.
	s.involve(s.target.id)
	s.editAs(program, s.target.id, `{"data": {"gate": "ajar"}}`)
	s.wantSays(s.plannedDetails(), "ajar")
	s.mustApply()
	s.wantClosed(true)
}

func TestAnOutsideAutoscalerLeavesTheEditOfAHookAccepted(t *testing.T) {
	target := errandWorkloads[0]
	target.gate = "/spec/template/spec/containers/0/image"
	s := withEnforcingHook(t, target)
	// Each upgrade begins with other replicas, which are those of the hash that it takes.
	for version, counts := range [][]string{{"4", "1", "3"}, {"5", "1", "2"}} {
		s.deploy(version + 1)
		for _, replicas := range counts {
			s.scale(target.id, replicas)
			s.wantNothingToDo()
		}
		s.wantClosed(true)
	}

	t.Log("The same replicas are drift once a person has set them.")
	for _, replicas := range []int{3, 2} {
		s.must(hookAccount{s.rig, s.others.Dynamic()}.scale(target.id, replicas))
	}
	s.wantSays(plannedTexts(s.mustPlan()), "replicas 2 -> 1")
	s.wantHookRuns(true)

	t.Log("Raised replicas hide no other edit.")
	s.scale(target.id, "4")
	s.edit(target.id, `{"spec": {"template": {"spec": {"containers": [{"name": "c", "image": "hotfix"}]}}}}`)
	s.wantSays(s.plannedDetails(), "hotfix")
	s.wantHookRuns(true)
	s.wantClosed(true)
}
