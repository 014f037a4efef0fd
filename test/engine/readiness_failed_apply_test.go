package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const lastApplyFailed = "An apply of component NAMESPACE/c had failed before this run"

func TestThePlanAfterAFailedApply(t *testing.T) {
	t.Parallel()
	working := troubledWorkload("Deployment", "")
	broken := troubledWorkload("Deployment", "cluster.test/fail: image-pull")
	const cause = "Cause: Deployment web: ImagePullBackOff"

	fail := func(t *testing.T, policy component.NotReadyPolicy) *story {
		t.Parallel()
		s := newRig(t).story("c", working)
		s.component.OnNotReady = policy
		s.component.PodFailureTimeout = time.Second
		s.mustApply()

		s.write(broken)
		_, err := s.apply()
		s.wantError(err, "ImagePullBackOff")
		return s
	}

	t.Run("the objects stay", func(t *testing.T) {
		s := fail(t, component.NotReadyIsError)

		s.wire.clear()
		planned := s.mustPlan()
		s.wantSays(text(planned.Checked.Warnings), lastApplyFailed, cause, "this apply only waits again")
		s.compare("nothing to change", planned.Preview.Planned.Summary)
		s.wantOmits(strings.Join(s.wire.all(func(request) bool { return true }), "\n"), "/leases", "/pods", "/events")
		s.wantOmits(s.deletionWarnings(), "before this run")

		s.write(working)
		said := s.planWarnings()
		s.wantSays(said, lastApplyFailed, cause)
		s.wantOmits(said, "only waits")

		s.mustApply()
		s.write(working + "\n---\n" + settings)
		s.wantNoWarning()
	})

	t.Run("it is rolled back", func(t *testing.T) {
		s := fail(t, component.NotReadyRollsBack)
		s.wantSays(s.planWarnings(), lastApplyFailed, cause, "rolled back")

		s.write(working)
		s.wantNothingToDo()
		s.wantNoWarning()
	})
}

func TestThePlanAfterAKilledApply(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings)
	s.mustApply()

	s.write(settings + "---\n" + configMapX)
	s.wire.refuseAfter(writesTo("configmaps/x"))
	s.wantError(s.dies())

	said := s.planWarnings()
	s.wantSays(said, "An apply of component NAMESPACE/c had not finished before this run")
	s.wantOmits(said, "Cause")
}

func TestThePlanMasksTheCauseOfAFailure(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings)
	s.mustApply()

	// An operator can put a value into the reason of a condition. Here, the secret is the reason of a Job.
	const secret = "BackoffLimitExceeded"
	s.component.Sensitive = map[string]any{"token": secret}
	s.template(settings + withFailingPods(hookJob("migrate", "pre-upgrade", "")))
	_, err := s.apply()
	s.wantError(err, "pre-upgrade hook")

	said := titled(s.mustPlan().Checked.Warnings, "An apply of component")
	s.wantSays(said, "Cause: Job migrate: (sensitive)")
	s.wantOmits(said, secret, "only waits")
}
