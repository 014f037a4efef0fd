package engine_test

import (
	"strings"
	"testing"
)

func TestOneKindInTwoVersionsSettles(t *testing.T) {
	t.Parallel()
	inV1 := versionedAutoscaler("v1", "maxReplicas: 9, targetCPUUtilizationPercentage: 60")
	inV2 := versionedAutoscaler("v2", "maxReplicas: 9, "+slowScaleDown)
	asWorker := strings.NewReplacer("name: web", "name: worker").Replace

	s := newRig(t).story("c", inV1+"\n---\n"+asWorker(inV2))
	s.mustApply()
	s.settles()

	s.patchInVersion("kubectl-patch", asWorker(strings.ReplaceAll(inV2, "42", "43")))
	s.wantSays(s.plannedDetails(), "worker", "stabilizationWindowSeconds")
	s.wantOmits(s.plannedDetails(), "targetCPUUtilizationPercentage")
	s.mustApply()

	s.write(inV2 + "\n---\n" + asWorker(inV1))
	s.mustApply()
	s.settles()
}
