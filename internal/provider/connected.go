package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// connected is the common part of resources that use a cluster of the provider.
type connected struct {
	data *providerData
}

// Configure stores the connection of the provider.
func (r *connected) Configure(_ context.Context, req resource.ConfigureRequest, resp *resource.ConfigureResponse) {
	r.data = providerDataOf(req.ProviderData, &resp.Diagnostics)
}

// engine returns the engine of a cluster. After an error, it returns nil.
func (r *connected) engine(ctx context.Context, cluster string, diags *diag.Diagnostics) *engine.Engine {
	if r.data == nil {
		diags.AddError("The provider is not configured", "Terraform has used the resource before it configured the provider.")
		return nil
	}

	e, err := r.data.engineOf(ctx, cluster)
	var otherWays []string
	if cluster == "" && len(r.data.settings.Clusters) > 0 {
		// If the main cluster is not configured, the user may mean one of the cluster blocks. For example, a moved
		// helm_release is refreshed before any plan sees that its component sets "cluster".
		otherWays = []string{"To use a cluster block instead, name it in the cluster argument or the import ID.",
			fault.NamedClusterAdvice("CLUSTER:NAMESPACE/RELEASE")}
	}
	addConfigErrors(diags, err, otherWays...)
	return e
}

// engineOfKnown is like [connected.engine] for work that needs the cluster. It reports an error if the options of the
// cluster are known only at apply. verb completes that message, as in "Nothing can be imported". It returns nil if
// diags has any error.
func (r *connected) engineOfKnown(ctx context.Context, cluster, verb string, diags *diag.Diagnostics) *engine.Engine {
	e := r.engine(ctx, cluster, diags)
	if e != nil && !r.data.isClusterKnown(cluster) {
		r.data.addUnknownClusterError(diags, cluster, "Nothing can be "+verb)
	}
	if diags.HasError() {
		return nil
	}
	return e
}
