package provider

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// unusedValues returns a warning about values that have no effect. state is nil for a create.
func (c *providerData) unusedValues(ctx context.Context, planned *plan.Plan, m componentModel, state *componentModel) []fault.Warning {
	// A new key without effect changes no object, so only the attributes show it.
	configured := state == nil || !m.Values.Equal(state.Values) || !m.Set.Equal(state.Set) || !m.SetList.Equal(state.SetList) ||
		!m.ValuesFrom.Equal(state.ValuesFrom) || !m.Source.Equal(state.Source)
	return engine.Offline(c.options(m.Cluster.ValueString())).UnusedValues(ctx, planned, configured)
}
