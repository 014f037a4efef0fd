package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/action"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
)

var _ action.ActionWithConfigure = (*waitAction)(nil)

// waitAction is the action component_wait.
type waitAction struct{ componentAction }

func newWaitAction() action.Action { return &waitAction{} }

// Metadata names the action.
func (a *waitAction) Metadata(_ context.Context, _ action.MetadataRequest, resp *action.MetadataResponse) {
	resp.TypeName = "component_wait"
}

// Schema describes the action.
func (a *waitAction) Schema(_ context.Context, _ action.SchemaRequest, resp *action.SchemaResponse) {
	resp.Schema = actionSchema("Waits until a component is ready, and prints a line for each change.", nil)
}

// Invoke waits for the component.
func (a *waitAction) Invoke(ctx context.Context, req action.InvokeRequest, resp *action.InvokeResponse) {
	var m actionModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &m)...)
	a.invoke(ctx, m, types.StringNull(), resp, func(o operate.Operator) error { return o.Await(ctx) })
}
