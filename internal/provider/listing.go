package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/list/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
)

// listQuery is the configuration of a list block.
type listQuery struct {
	Cluster   types.String `tfsdk:"cluster"`
	Namespace types.String `tfsdk:"namespace"`
}

// listSchema returns the schema of a list block for "components" or "blueprints".
func listSchema(what string) schema.Schema {
	return schema.Schema{
		MarkdownDescription: "Lists the " + what + " of the cluster.",
		Attributes: map[string]schema.Attribute{
			"cluster": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Name of a `cluster` block of the provider. Default: the main cluster.",
				Validators:          []validator.String{validate.ClusterName()},
			},
			"namespace": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Namespace of the " + what + " to list. Default: all namespaces.",
				Validators:          []validator.String{validate.DNSLabel()},
			},
		},
	}
}

// listAll answers a list block of terraform query. find returns the identities in a namespace, or in all if that is
// empty. If Terraform asks for attributes, too, fill reads them for each identity.
func listAll(
	ctx context.Context, req list.ListRequest, stream *list.ListResultsStream, at *connected,
	find func(*engine.Engine, context.Context, string) ([]component.Identity, error),
	fill func(context.Context, *engine.Engine, component.Identity, *list.ListResult),
) {
	var query listQuery
	diags := req.Config.Get(ctx, &query)
	e := at.engineOfKnown(ctx, query.Cluster.ValueString(), "listed", &diags)
	if diags.HasError() {
		stream.Results = list.ListResultsStreamDiagnostics(diags)
		return
	}

	found, err := find(e, ctx, query.Namespace.ValueString())
	if err != nil {
		addError(&diags, err)
		stream.Results = list.ListResultsStreamDiagnostics(diags)
		return
	}

	stream.Results = func(push func(list.ListResult) bool) {
		for i, id := range found {
			// The cluster does not store the name of its block in the provider.
			id.Cluster = query.Cluster.ValueString()
			if req.Limit > 0 && int64(i) >= req.Limit {
				return // The list block has set a limit.
			}

			result := req.NewListResult(ctx)
			result.DisplayName = id.String()
			setIdentity(ctx, result.Identity, id, &result.Diagnostics)
			if req.IncludeResource {
				fill(ctx, e, id, &result)
			}
			if !push(result) {
				return
			}
		}
	}
}
