package notice

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestAWarningOnlyCorrectsTheAnnouncedRestart(t *testing.T) {
	workload := func(template string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "spec": map[string]any{"template": template}}}
	}
	for name, test := range map[string]struct {
		announced overview.Restart
		stored    string
		want      *topic
	}{
		"an unannounced restart happens": {overview.RestartNone, "new", topicRestartUnannounced},
		"a possible restart happens":     {overview.RestartPossible, "new", nil},
		"a possible restart does not":    {overview.RestartPossible, "old", topicNoRestart},
		"a sure restart happens":         {overview.RestartSure, "new", nil},
	} {
		var got *topic
		for _, n := range RestartCorrection(&decide.Change{Want: &component.Want{}, Live: workload("old")}, test.announced, workload(test.stored)) {
			got = n.topic
		}
		if got != test.want {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
