package diagnosis

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

func TestTheAdvisedConditionToleratesOnlyTheFullNode(t *testing.T) {
	for name, test := range map[string]struct {
		strategy                       string
		observed, updated, unavailable int
		want                           status.State
	}{
		"one pod is missing":           {"RollingUpdate", 2, 3, 1, status.Ready},
		"two pods are missing":         {"RollingUpdate", 2, 3, 2, status.InProgress},
		"the rollout is not over":      {"RollingUpdate", 2, 2, 1, status.InProgress},
		"the status is out of date":    {"RollingUpdate", 1, 3, 1, status.InProgress},
		"pods are updated on deletion": {"OnDelete", 2, 0, 1, status.Ready},
	} {
		live := parsed[*unstructured.Unstructured](t, fmt.Sprintf(`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a, generation: 2},
  spec: {updateStrategy: {type: %s}},
  status: {desiredNumberScheduled: 3, observedGeneration: %d, updatedNumberScheduled: %d, numberUnavailable: %d}}`,
			test.strategy, test.observed, test.updated, test.unavailable))
		condition := strings.Split(daemonSetAdvice(Unready{ID: object.IDOf(live), Live: live}, 1)[1], `"`)[3]
		if got := status.Of(live, status.Hints{ReadyWhen: condition}); got.State != test.want {
			t.Errorf("%s: got %v, want %s", name, got, test.want)
		}
	}
}
