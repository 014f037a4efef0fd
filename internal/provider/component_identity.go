package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
)

// identityModel is the identity of a component or a blueprint for Terraform 1.12 and later. Older
// versions ignore it.
type identityModel struct {
	Cluster   types.String `tfsdk:"cluster"`
	Namespace types.String `tfsdk:"namespace"`
	Name      types.String `tfsdk:"name"`
}

// identitySchema describes the identity of a component or a blueprint.
func identitySchema(what string) identityschema.Schema {
	return identityschema.Schema{Attributes: map[string]identityschema.Attribute{
		"cluster": identityschema.StringAttribute{
			OptionalForImport: true,
			Description:       "Name of the provider's cluster block. It is null for the main cluster.",
		},
		"namespace": identityschema.StringAttribute{
			RequiredForImport: true,
			Description:       "Namespace of the " + what + "'s record.",
		},
		"name": identityschema.StringAttribute{RequiredForImport: true, Description: "Name of the " + what + "."},
	}}
}

// IdentitySchema describes the identity of a component.
func (r *componentResource) IdentitySchema(
	_ context.Context, _ resource.IdentitySchemaRequest, resp *resource.IdentitySchemaResponse,
) {
	resp.IdentitySchema = identitySchema("component")
}

// setIdentity sets the identity of a component or a blueprint in a response, if Terraform asks for
// it.
func setIdentity(
	ctx context.Context, identity *tfsdk.ResourceIdentity, id component.Identity, diags *diag.Diagnostics,
) {
	if identity == nil {
		return
	}

	model := identityModel{
		Cluster:   types.StringNull(),
		Namespace: types.StringValue(id.Namespace),
		Name:      types.StringValue(id.Name),
	}
	if id.Cluster != "" {
		// The main cluster has no name, so its identity keeps the null.
		model.Cluster = types.StringValue(id.Cluster)
	}
	diags.Append(identity.Set(ctx, &model)...)
}

// id returns the identity in the form that the engine uses.
func (m identityModel) id() component.Identity {
	return component.Identity{
		Cluster:   m.Cluster.ValueString(),
		Namespace: m.Namespace.ValueString(),
		Name:      m.Name.ValueString(),
	}
}

// componentReference returns the attributes with which data sources, actions and ephemeral resources
// name an existing component.
func componentReference() (cluster, namespace, name schema.StringAttribute) {
	namespace = schema.StringAttribute{
		Required:            true,
		Validators:          []validator.String{validate.DNSLabel()},
		MarkdownDescription: "Namespace of the component.",
	}
	name = schema.StringAttribute{
		Required:            true,
		Validators:          []validator.String{validate.DNSSubdomain(validate.MaxNameLength)},
		MarkdownDescription: "Name of the component.",
	}
	return clusterReference(), namespace, name
}

// clusterReference returns the attribute that selects the cluster of existing components.
func clusterReference() schema.StringAttribute {
	return schema.StringAttribute{
		Optional:            true,
		Validators:          []validator.String{validate.ClusterName()},
		MarkdownDescription: "Name of the provider's `cluster` block. Default: the main cluster.",
	}
}
