package preview

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestStampFollowsTheReconcilePolicy(t *testing.T) {
	t.Parallel()
	stamps := func(path, digest string, policy component.ReconcilePolicy) string {
		var plan Preview
		plan.Baseline.Record = &record.Record{Key: []byte("key"), Generation: 1, Inputs: map[string]any{"path": "old"}}
		plan.Baseline.Record.Sensitive = object.KeyedHash(plan.Baseline.Record.Key, object.LeafText(plan.Component.Sensitive))
		plan.Component.Inputs = map[string]any{"path": path}
		return plan.Stamper().Stamp(&component.Want{Digest: digest, Policies: component.Policies{Reconcile: policy}})
	}
	for name, c := range map[string]struct {
		path, digest string
		policy       component.ReconcilePolicy
		same         bool
	}{
		"nothing changes": {"old", "d1", component.ReconcileOnObjectChange, true},
		"nothing changes, and the component counts":     {"old", "d1", component.ReconcileOnObjectOrComponentChange, true},
		"the manifest changes":                          {"old", "d2", component.ReconcileOnObjectChange, false},
		"the component changes":                         {"new", "d1", component.ReconcileOnObjectChange, true},
		"the component changes, and counts":             {"new", "d1", component.ReconcileOnObjectOrComponentChange, false},
		"the component changes, and the policy is once": {"new", "d1", component.ReconcileOnce, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if same := stamps("old", "d1", c.policy) == stamps(c.path, c.digest, c.policy); same != c.same {
				t.Errorf("the stamps are the same: %v", same)
			}
		})
	}
}
