package engine_test

import (
	"testing"
	"time"
)

func TestASavedPlanLeavesALaterHotfixAlone(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", annotatedMap("banner", "", "hello")+annotatedMap("fixed", "", "written"))
	s.component.Defaults.ReapplyInterval = time.Nanosecond
	s.mustApply()

	s.write(annotatedMap("banner", "", "welcome") + annotatedMap("fixed", "", "written"))
	saved := s.mustPlan()
	r.edit("ConfigMap/fixed", `{"data": {"k": "hotfix"}}`)
	_, err := s.applyApproved(t.Context(), saved)
	s.must(err)
	r.wantFields(map[string]any{"ConfigMap/banner data.k": "welcome", "ConfigMap/fixed data.k": "hotfix"})

	s.wantSays(s.plannedDetails(), "hotfix")
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/fixed data.k": "written"})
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
	s.deploy(1)

	s.spare(unnoticed, s.target.id)
	s.edit("ConfigMap/main", `{"data": {"version": "edited"}}`)
	s.mustApply()
	s.wantClosed(true)

	// Outside of an apply, the same program causes drift.
	s.involve(s.target.id)
	s.editAs(program, s.target.id, `{"data": {"gate": "ajar"}}`)
	s.wantSays(s.plannedDetails(), "ajar")
	s.mustApply()
	s.wantFields(map[string]any{s.target.id + " data.gate": "open"})
}
