package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
)

func TestVariablesAreConvertedInTestHooks(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", "")
	s.ships(evolvingCRD(typedSpec, "v1"), settings+"---\n"+evolvingWidget("v1", "probe, annotations: {helm.sh/hook: test}", `percent: "${PERCENT}"`))
	test := func(percent string) error {
		s.substitutePercent(percent)
		s.mustApply()
		s.engine.Access().Outage = patience // It limits the request that creates a test.
		_, err := operate.Operator{Access: s.engine.Access(), Record: s.record(), Timeout: patience, Say: func(string) {}}.Test(t.Context())
		return err
	}
	r.must(test("100.0"))
	r.wantError(test("all"), "Test cannot run", "spec.percent")
}
