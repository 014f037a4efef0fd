package engine_test

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

func TestAnApplyDoesNotReadAnAbsentObjectAgain(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s, dir := r.story("c", configMapX), t.TempDir()
	s.process(dir)
	approved := s.mustPlan().Preview.Planned
	s.process(dir)
	repeated := time.Now()
	s.mustPlan()
	r.wire.clear()
	p, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Apply: true, Approved: approved.KnownChanges()})
	if err != nil {
		t.Fatal(err)
	}
	// On a busy machine, the answers of the repeated plan can expire.
	if got := r.wire.all(objectReads); len(got) > 0 && time.Since(repeated) < 2*time.Second {
		t.Errorf("the apply reads %v", got)
	}

	theirs := r.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {k: theirs}}")[0]
	_, err = s.run(t.Context(), p, approved.Objects)
	r.wantError(err, "Object was created after the plan")
	r.compare(theirs.GetResourceVersion(), r.mustLive("ConfigMap/x").GetResourceVersion())
}
