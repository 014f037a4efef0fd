package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// renewFingerprint updates the fingerprint of a refreshed component, if its state has all arguments. Problems with
// these are left to the plan, whose configuration may have solved them.
func (r *componentResource) renewFingerprint(ctx context.Context, e *engine.Engine, state componentModel, refreshed *engine.Refreshed) {
	lacksArguments := state.Source.IsNull() || !state.ValuesWORevision.IsNull()
	if r.data.destroying || lacksArguments {
		return
	}
	var problems diag.Diagnostics
	c, unknown := r.toComponent(ctx, state, types.DynamicNull(), &problems)
	if len(unknown) == 0 && !problems.HasError() {
		c.Hidden = r.data.hideSecrets(&state)
		e.RenewFingerprint(ctx, c, refreshed)
	}
}

// hasArgumentsOf reports whether a planned component has the arguments of a state, which may be nil.
func (m componentModel) hasArgumentsOf(state *componentModel) bool {
	m.keepComputed(state)
	return m.equal(state)
}
