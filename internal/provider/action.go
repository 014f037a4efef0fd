package provider

import (
	"context"
	"errors"
	"maps"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/action"
	"github.com/hashicorp/terraform-plugin-framework/action/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/operate"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
)

// componentAction is the common part of the actions.
type componentAction struct {
	data *providerData
}

// actionModel contains the attributes of all actions.
type actionModel struct {
	Cluster   types.String `tfsdk:"cluster"`
	Namespace types.String `tfsdk:"namespace"`
	Name      types.String `tfsdk:"name"`
	Timeout   types.String `tfsdk:"timeout"`
	ShowLogs  types.Bool   `tfsdk:"show_logs"`
}

// Configure stores the data of the provider.
func (a *componentAction) Configure(_ context.Context, req action.ConfigureRequest, resp *action.ConfigureResponse) {
	a.data = providerDataOf(req.ProviderData, &resp.Diagnostics)
}

// actionSchema returns the schema of one action. It has the attributes that all actions share, and those in more.
func actionSchema(description string, more map[string]schema.Attribute) schema.Schema {
	cluster, namespace, name := componentReference()
	attributes := map[string]schema.Attribute{
		"cluster":   cluster,
		"namespace": namespace,
		"name":      name,
		"timeout": schema.StringAttribute{
			Optional:            true,
			Validators:          []validator.String{validate.PositiveDuration()},
			MarkdownDescription: "Time limit. Default: `" + phrase.ShortDuration(defaultReadyTimeout) + "`.",
		},
		"show_logs": schema.BoolAttribute{
			Optional:            true,
			MarkdownDescription: "Shows logs even if they [cannot be masked](../guides/restoring.md#logs-and-secrets).",
		},
	}
	maps.Copy(attributes, more)
	return schema.Schema{
		MarkdownDescription: description + " See [Actions](../guides/restoring.md#actions).",
		Attributes:          attributes,
	}
}

// serviceAccountAttribute returns the attribute service_account_name of the actions that write.
func serviceAccountAttribute() schema.StringAttribute {
	return schema.StringAttribute{
		Optional:   true,
		Validators: []validator.String{validate.DNSSubdomain(253)},
		MarkdownDescription: "ServiceAccount that the action impersonates to change objects. Default: the one that the last apply " +
			"used. That name is stored in a Secret, so set this argument if other users can edit the Secrets of the " +
			"namespace. They could otherwise choose the ServiceAccount.",
	}
}

// invoke runs an operation on a component, and reports its progress and its error. account is the action's
// service_account_name, which may be null.
func (a *componentAction) invoke(
	ctx context.Context, m actionModel, account types.String, resp *action.InvokeResponse,
	operation func(operate.Operator) error,
) {
	if resp.Diagnostics.HasError() {
		return // The caller could not read the configuration.
	}
	// The framework invokes an action in a goroutine of its own, where [server.onPanic] cannot recover.
	defer func() {
		if reason := recover(); reason != nil {
			addError(&resp.Diagnostics, fault.Bug(reason))
		}
	}()

	id := component.Identity{
		Cluster:   m.Cluster.ValueString(),
		Namespace: m.Namespace.ValueString(),
		Name:      m.Name.ValueString(),
	}
	e := (&connected{a.data}).engineOfKnown(ctx, id.Cluster, "invoked", &resp.Diagnostics)
	if e == nil {
		return
	}

	// After Ctrl-C, Terraform closes the provider without waiting for the action, which has to clean up. So the
	// shutdown waits until this function has returned, or until its own time is over.
	running, done := context.WithCancel(context.WithoutCancel(ctx))
	defer done()
	a.data.shutdown.OnExit(func(ctx context.Context) {
		select {
		case <-running.Done():
		case <-ctx.Done():
		}
	})

	operator, err := e.Operator(ctx, engine.Operation{
		Component:             id,
		ServiceAccount:        account.ValueString(),
		DefaultServiceAccount: a.data.settings.DefaultServiceAccount,
		ShowLogs:              m.ShowLogs.ValueBool(),
	})
	if err == nil {
		operator.Timeout = durationOr(m.Timeout, defaultReadyTimeout)
		operator.Say = func(line string) { resp.SendProgress(action.InvokeProgressEvent{Message: line}) }
		err = operation(operator)
	}

	// Terraform 1.16 drops the warnings of an action that a resource has triggered, unless the action fails. A user
	// would then take skipped tests for passed ones.
	for _, warning := range resp.Diagnostics.Warnings() {
		resp.SendProgress(action.InvokeProgressEvent{Message: warning.Summary() + ". " + strings.TrimSpace(warning.Detail())})
	}

	if notReady, ok := errors.AsType[*fault.NotReadyError](err); ok {
		// This error is a list of the objects that are not ready. Terraform prints the first line of an action's error
		// right after its title, so an empty first line makes the list begin on a line of its own.
		notReady.Lines = append([]string{""}, notReady.Lines...)
	}
	addError(&resp.Diagnostics, err)
}
