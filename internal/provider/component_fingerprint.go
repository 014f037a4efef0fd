package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// renewFingerprint updates the fingerprint in the private state of a refreshed component. That is a hash of all that
// its objects depend on, with which a plan can skip the rendering. It gets outdated by a new provider, for example.
func (r *componentResource) renewFingerprint(
	ctx context.Context, e *engine.Engine, state componentModel, refreshed *engine.Refreshed,
) {
	// The fingerprint needs all arguments. A state from an import or a move has no source yet. And a state with
	// values_wo_revision belongs to a component with values_wo, which Terraform never stores.
	lacksArguments := state.Source.IsNull() || !state.ValuesWORevision.IsNull()
	if r.data.destroying || lacksArguments {
		return // A destroy renders nothing, so it needs no fingerprint.
	}

	// Problems with the arguments of the state are not reported. The configuration may have solved them, and
	// the plan checks that.
	var problems diag.Diagnostics
	c, unknown := r.toComponent(ctx, state, types.DynamicNull(), &problems)
	if len(unknown) == 0 && !problems.HasError() {
		c.Hidden = r.data.hideSecrets(&state)
		e.RenewFingerprint(ctx, c, refreshed)
	}
}

// hasArgumentsOf reports whether a planned component has the arguments of a state, which may be nil.
func (m componentModel) hasArgumentsOf(state *componentModel) bool {
	// m is a copy. With the computed attributes of the state, only the arguments can differ.
	m.keepComputed(state)
	return m.equal(state)
}
