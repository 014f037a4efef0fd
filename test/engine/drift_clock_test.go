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
