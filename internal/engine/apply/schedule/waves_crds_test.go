package schedule

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/order"
)

func TestAnInstanceIsWrittenAfterItsDelayedCRD(t *testing.T) {
	changeOf := func(id object.ID, spec map[string]any, dependsOn ...object.ID) *decide.Change {
		obj := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		obj.SetGroupVersionKind(id.GroupKind().WithVersion("v1"))
		want := &component.Want{ID: id, Object: obj, Policies: component.Policies{DependsOn: dependsOn}}
		return decide.Assuming(decide.Create, decide.Change{Want: want})
	}
	gatewayCRD := object.ID{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: "gateways.example.org"}
	gateway := object.ID{Group: "example.org", Kind: "Gateway", Namespace: "n", Name: "main"}
	widget := object.ID{Group: "example.org", Kind: "Widget", Namespace: "n", Name: "w"}
	spec := map[string]any{"group": "example.org", "names": map[string]any{"kind": "Gateway"}}

	turns := order.Turns(nodesOf([]*decide.Change{
		changeOf(gateway, nil),
		changeOf(gatewayCRD, spec, widget),
		changeOf(widget, nil),
	}))

	if turns[widget].Compare(turns[gatewayCRD]) >= 0 || turns[gatewayCRD].Compare(turns[gateway]) >= 0 {
		t.Errorf("the turns are %v", turns)
	}
}
