package provider

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-framework/ephemeral"
	"github.com/hashicorp/terraform-plugin-framework/ephemeral/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
)

var _ ephemeral.EphemeralResourceWithConfigure = (*secretResource)(nil)

// secretResource is the ephemeral resource component_secret.
type secretResource struct {
	data *providerData
}

func newSecretResource() ephemeral.EphemeralResource { return &secretResource{} }

type ephemeralSecretModel struct {
	Cluster   types.String `tfsdk:"cluster"`
	Namespace types.String `tfsdk:"namespace"`
	Name      types.String `tfsdk:"name"`
	Secret    types.String `tfsdk:"secret"`
	Key       types.String `tfsdk:"key"`
	Value     types.String `tfsdk:"value"`
}

// Metadata names the ephemeral resource.
func (r *secretResource) Metadata(_ context.Context, _ ephemeral.MetadataRequest, resp *ephemeral.MetadataResponse) {
	resp.TypeName = "component_secret"
}

// Schema describes the ephemeral resource.
func (r *secretResource) Schema(_ context.Context, _ ephemeral.SchemaRequest, resp *ephemeral.SchemaResponse) {
	cluster, namespace, name := componentReference()
	resp.Schema = schema.Schema{
		MarkdownDescription: "Reads a value of a component's Secret, such as a generated password. Neither plan nor state contains " +
			"it. If the same run creates the value, it is unknown until the apply. For that, refer to the resource, as in the " +
			"example. Terraform also reads it for a destroy. If the Secret was deleted, apply the component first.",
		Attributes: map[string]schema.Attribute{
			"cluster":   cluster,
			"namespace": namespace,
			"name":      name,
			"secret": schema.StringAttribute{
				Required:            true,
				MarkdownDescription: "Name of the Secret, or its ID `Secret/namespace/name`.",
			},
			"key": schema.StringAttribute{Required: true, MarkdownDescription: "Key in the data of the Secret."},
			"value": schema.StringAttribute{
				Computed:            true,
				Sensitive:           true,
				MarkdownDescription: "The decoded value, as the cluster has it now.",
			},
		},
	}
}

// Configure stores the data of the provider.
func (r *secretResource) Configure(
	_ context.Context, req ephemeral.ConfigureRequest, resp *ephemeral.ConfigureResponse,
) {
	r.data = providerDataOf(req.ProviderData, &resp.Diagnostics)
}

// Open reads the value. Terraform also calls it during the plan that creates the component.
func (r *secretResource) Open(ctx context.Context, req ephemeral.OpenRequest, resp *ephemeral.OpenResponse) {
	var m ephemeralSecretModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &m)...)
	if resp.Diagnostics.HasError() {
		return
	}

	id := component.Identity{
		Cluster:   m.Cluster.ValueString(),
		Namespace: m.Namespace.ValueString(),
		Name:      m.Name.ValueString(),
	}

	// The value stays unknown if the cluster is not known yet.
	m.Value = types.StringUnknown()
	e := (&connected{r.data}).engine(ctx, id.Cluster, &resp.Diagnostics)
	if e != nil && r.data.isClusterKnown(id.Cluster) {
		value, err := r.read(ctx, e, id, m)
		_, absent := errors.AsType[follow.AbsentError](err)
		// It also stays unknown if it does not exist, but this run has planned a change of the component and not
		// applied it yet. That apply may create the value.
		comesWithApply := absent && r.data.replacements.IsUnapplied(id.String())
		if err == nil {
			m.Value = types.StringValue(value)
		} else if !comesWithApply {
			addError(&resp.Diagnostics, err)
		}
	}
	resp.Diagnostics.Append(resp.Result.Set(ctx, &m)...)
}

// read returns the decoded value of a key in one of the component's Secrets. It acts as the service account of the
// component's last apply, or else as the provider's default one, if there is any.
func (r *secretResource) read(
	ctx context.Context, e *engine.Engine, id component.Identity, m ephemeralSecretModel,
) (string, error) {
	operator, err := e.Operator(ctx, engine.Operation{
		Component:             id,
		DefaultServiceAccount: r.data.settings.DefaultServiceAccount,
	})
	if err != nil {
		return "", err
	}
	return operator.Secret(ctx, m.Secret.ValueString(), m.Key.ValueString())
}
