package ledger

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestASuccessorMasksASecretBehindAnInjectedVariable(t *testing.T) {
	l := ledgerOf("")
	l.record.Inventory[0].Planned = `{"env": [{"name": "DB", "value": "(sensitive, v1)"}]}`
	l.record.MaskedValues["settings"]["/env/0/value"] = record.MaskedValue{}
	live, _ := jsonvalue.Object(`{"env": [{"name": "AGENT"}, {"name": "DB", "value": "heron"}]}`).(map[string]any)
	l.SetSuccessor(settings, &unstructured.Unstructured{Object: live})
	if masked := l.record.PendingRecreations[0].Masked; !slices.Contains(masked, "/env/1/value") {
		t.Errorf("masked are %v", masked)
	}
}
