package apply

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichRemovalsWaitForPods(t *testing.T) {
	pod := &unstructured.Unstructured{
		Object: map[string]any{"apiVersion": "v1", "kind": "Pod", "spec": map[string]any{"serviceAccountName": "named"}},
	}
	for name, c := range map[string]struct {
		id           object.ID
		phase        record.ItemPhase
		orphan, want bool
	}{
		"a ConfigMap":                        {id: object.ID{Kind: "ConfigMap"}, want: true},
		"a former account":                   {id: object.ID{Kind: "ServiceAccount", Name: "former"}, want: true},
		"no account that the manifests name": {id: object.ID{Kind: "ServiceAccount", Name: "named"}},
		"no object that stays anyway":        {id: object.ID{Kind: "ConfigMap"}, orphan: true},
		"no object that was purged":          {id: object.ID{Kind: "ConfigMap"}, phase: record.Completed},
		"no kind that pods cannot name":      {id: object.ID{Kind: "Service"}},
	} {
		items := postponableItems(leave.Fates{{Item: record.Item{ID: c.id, Phase: c.phase}, Action: testchange.OrphanIf(c.orphan)}},
			[]*decide.Change{{Want: &component.Want{Object: pod}}})
		if got := len(items) == 1; got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhichFailedListsDoNotStopAPrune(t *testing.T) {
	for err, want := range map[error]bool{testinput.ErrForbidden: true, testinput.ErrWebhookDown: true, testinput.ErrUnreachable: false} {
		if got := mayStayUnlisted(err); got != want {
			t.Errorf("%v: got %t", err, got)
		}
	}
}
