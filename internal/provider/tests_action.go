package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/action"
	"github.com/hashicorp/terraform-plugin-framework/action/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
)

var _ action.ActionWithConfigure = (*testAction)(nil)

// testAction is the action component_test.
type testAction struct{ componentAction }

func newTestAction() action.Action { return &testAction{} }

type testModel struct {
	actionModel
	ServiceAccountName types.String `tfsdk:"service_account_name"`
}

// Metadata names the action.
func (a *testAction) Metadata(_ context.Context, _ action.MetadataRequest, resp *action.MetadataResponse) {
	resp.TypeName = "component_test"
}

// Schema describes the action.
func (a *testAction) Schema(_ context.Context, _ action.SchemaRequest, resp *action.SchemaResponse) {
	resp.Schema = actionSchema("Runs the test hooks of a component's chart, like `helm test`, and prints their logs.", map[string]schema.Attribute{
		"service_account_name": serviceAccountAttribute(),
	})
}

// Invoke runs the tests.
func (a *testAction) Invoke(ctx context.Context, req action.InvokeRequest, resp *action.InvokeResponse) {
	var m testModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &m)...)
	a.invoke(ctx, m.actionModel, m.ServiceAccountName, resp, func(o operate.Operator) error {
		warnings, err := o.Test(ctx)
		addWarnings(&resp.Diagnostics, warnings)
		return err
	})
}
