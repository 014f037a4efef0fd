package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework/action"
	"github.com/hashicorp/terraform-plugin-framework/action/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
)

var _ action.ActionWithConfigure = (*restartAction)(nil)

// restartAction is the action component_restart.
type restartAction struct{ componentAction }

func newRestartAction() action.Action { return &restartAction{} }

type restartModel struct {
	actionModel
	ServiceAccountName types.String `tfsdk:"service_account_name"`
	Objects            []string     `tfsdk:"objects"`
}

// Metadata names the action.
func (a *restartAction) Metadata(_ context.Context, _ action.MetadataRequest, resp *action.MetadataResponse) {
	resp.TypeName = "component_restart"
}

// Schema describes the action.
func (a *restartAction) Schema(_ context.Context, _ action.SchemaRequest, resp *action.SchemaResponse) {
	resp.Schema = actionSchema("Restarts the Deployments, StatefulSets and DaemonSets of a component, and waits until it is ready.", map[string]schema.Attribute{
		"service_account_name": serviceAccountAttribute(),
		"objects": schema.ListAttribute{
			Optional:            true,
			ElementType:         types.StringType,
			Validators:          []validator.List{listvalidator.SizeAtLeast(1), listvalidator.NoNullValues()},
			MarkdownDescription: "Patterns for the IDs of the workloads, such as `Deployment.apps/*/web`. Default: all.",
		},
	})
}

// Invoke restarts the workloads.
func (a *restartAction) Invoke(ctx context.Context, req action.InvokeRequest, resp *action.InvokeResponse) {
	var m restartModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &m)...)
	a.invoke(ctx, m.actionModel, m.ServiceAccountName, resp, func(o operate.Operator) error {
		warnings, err := o.Restart(ctx, m.Objects)
		addWarnings(&resp.Diagnostics, warnings)
		return err
	})
}
