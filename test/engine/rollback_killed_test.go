package engine_test

import (
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestARollbackToAComponentWithoutObjectsAfterAKill(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", "")
	s.component.OnNotReady = component.NotReadyRollsBack
	s.component.PodFailureTimeout = time.Second
	s.mustApply()
	before := s.prior

	s.template(troubledWorkload("Deployment", "cluster.test/fail: image-pull") + uploadsClaim)
	s.wire.refuseAfter(writesTo("deployments/web"))
	s.wantError(s.dies())
	s.prior = before
	s.awaitBound("uploads")

	result, err := s.apply()

	s.wantError(err, "Deployment.apps/NAMESPACE/web")
	s.compare(true, result.RolledBack)
	s.compare(true, s.live("Deployment.apps/web") == nil)
	s.compare(true, result.Objects[s.place("PersistentVolumeClaim/NAMESPACE/uploads")] != "")
}
