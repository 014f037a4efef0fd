package prune

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestACRDIsDeletedAfterItsDelayedInstance(t *testing.T) {
	gatewayCRD := object.ID{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: "gateways.example.org"}
	gateway := object.ID{Group: "example.org", Kind: "Gateway", Namespace: "n", Name: "main"}
	widget := object.ID{Group: "example.org", Kind: "Widget", Namespace: "n", Name: "w"}
	pod := object.ID{Kind: "Pod", Namespace: "n", Name: "p"}
	dependsOn := func(id object.ID) record.Traits { return record.Traits{DependsOn: []object.ID{id}} }

	for name, stateJSON := range map[string]string{
		"its kind is recorded": `{"spec": {"names": {"kind": "Gateway"}}}`,
		"its kind is unknown":  "",
	} {
		t.Run(name, func(t *testing.T) {
			// The CRD depends on an object of its own group, which therefore is not its instance.
			removals := leave.Fates{
				{Item: record.Item{ID: gatewayCRD, Planned: stateJSON, Traits: dependsOn(widget)}},
				{Item: record.Item{ID: widget}},
				{Item: record.Item{ID: gateway, Traits: record.Traits{Managed: true}}},
				{Item: record.Item{ID: pod, Traits: dependsOn(gateway)}},
			}

			want := pod.String() + "\n" + gateway.String() + "\n" + gatewayCRD.String() + "\n" + widget.String() + "\n"
			if diff := cmp.Diff(want, printDelete(Stages(removals, nil))); diff != "" {
				t.Error(diff)
			}
		})
	}
}
