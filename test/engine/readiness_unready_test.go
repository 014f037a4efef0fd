package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestARefreshWarnsOfWorkloadsThatNoApplyHasWaitedFor(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	healthy := workload("Deployment", "web", "")
	s := r.story("c",
		strings.Replace(healthy, "template: {metadata: {", "template: {metadata: {annotations: {cluster.test/fail: not-ready}, ", 1))
	s.component.Wait = component.WaitApplied
	warnings := func() string {
		refreshed, err := s.engine.Refresh(t.Context(), s.identity(), *s.prior)
		r.must(err)
		return text(refreshed.Warnings)
	}
	_, err := s.apply()
	r.must(err)
	r.wantSays(warnings(), "Component NAMESPACE/c is not ready\n Deployment.apps/NAMESPACE/web\n")
	s.wantNothingToDo()
	s.write(healthy)
	_, err = s.apply()
	r.must(err)
	r.eventually("the warning ends", func() bool { return warnings() == "" })
}
