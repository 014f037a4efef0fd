package wait

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestLacksOnlySomeNodes(t *testing.T) {
	for name, test := range map[string]struct {
		available, outdated, unobserved int64
		strategy                        string
		hints                           status.Hints
		want                            bool
	}{
		"half of the pods are available":    {available: 5, want: true},
		"fewer are":                         {available: 4},
		"a rollout is unfinished":           {available: 9, outdated: 1},
		"a rollout is about to start":       {available: 9, unobserved: 1},
		"OnDelete has no rollout":           {available: 9, outdated: 1, strategy: "OnDelete", want: true},
		"the object has ready_when":         {available: 9, hints: status.Hints{ReadyWhen: "ready"}},
		"it has failed_when":                {available: 9, hints: status.Hints{FailedWhen: "false"}},
		"it expects the condition Ready":    {available: 9, hints: status.Hints{HasReadyCondition: true}},
		"it expects an observed generation": {available: 9, hints: status.Hints{HasObservedGeneration: true}},
		"all pods are available":            {available: 10},
		"it has a status hint":              {available: 9, hints: status.Hints{Conditions: []string{"Synced"}}},
		"the provider has failed_when":      {available: 9, hints: status.Hints{Provider: status.ProviderRules{FailedWhen: "false"}}},
	} {
		content, err := object.DecodeCanonical(fmt.Sprintf(`{"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"generation": %d},
			"spec": {"updateStrategy": {"type": %q}}, "status": {"observedGeneration": 1, "desiredNumberScheduled": 10,
			"currentNumberScheduled": 10, "updatedNumberScheduled": %d, "numberAvailable": %d, "numberReady": %[4]d}}`,
			1+test.unobserved, test.strategy, 10-test.outdated, test.available))
		if err != nil {
			t.Fatal(err)
		}
		live := &unstructured.Unstructured{Object: content}
		target := &Target{Change: &decide.Change{Want: &component.Want{ID: object.IDOf(live)}}, hints: test.hints}
		target.update(live)
		if _, got := target.LacksOnlySomeNodes(); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestOnlyAnUnchangedDaemonSetMayLackNodes(t *testing.T) {
	const agent = "DaemonSet.apps/shop/agent"
	degraded := testchange.Live("status: {desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberAvailable: 1}")
	for name, c := range map[string]struct {
		change        *decide.Change
		newSpec, want bool
	}{
		"it has kept its spec":  {change: testchange.Of(decide.Keep, agent, degraded), want: true},
		"it has got a new one":  {change: testchange.Of(decide.Update, agent, degraded), newSpec: true},
		"it does not exist":     {change: testchange.Of(decide.Await, agent, testchange.Absent)},
		"it is of another kind": {change: testchange.Of(decide.Keep, database, degraded)},
	} {
		target := targetOf(c.change)
		target.Result.State = status.InProgress
		target.newSpec = c.newSpec
		if _, got := target.LacksOnlySomeNodes(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
