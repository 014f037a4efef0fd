package engine_test

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

func TestTheWaitForAnObjectOfOthersIncludesItsKind(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	awaited := withReconcilePolicy("never", appWidget)
	s := r.story("c", awaited+"---\n"+gadgetWith("name: own"))
	s.engine.Access().TypesGrace = time.Nanosecond
	s.component.ReadyTimeout = time.Hour
	_, err := s.applySoon()
	r.wantError(err, "Unknown kind", "Gadget.GROUP/own")
	r.wantOmits(full(err), "interrupted")

	s = r.story("d", awaited)
	s.timesOut("raise ready_timeout")

	s.refresh()
	planned, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{Apply: true})
	r.must(err)
	searches := func(q request) bool { return q.path == "/apis" }
	r.wire.onceBefore(nthRequest(3, searches), func() {
		r.installWidgets()
		r.create(appWidget)
	})
	_, err = s.run(t.Context(), planned, nil)
	r.must(err)
	s.wantNothingToDo()
}
