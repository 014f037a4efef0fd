package provider

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// dependentsOf returns a warning about the components that depend on one which is replaced. They would stop its
// deletion. Terraform plans no deletion for a replacement, so the plan of the change has to warn. With -replace or
// replace_triggered_by, no argument shows the replacement, so only the refused deletion names the dependents.
func (c *providerData) dependentsOf(ctx context.Context, replaced *componentModel) []fault.Warning {
	e, err := c.engineOf(ctx, replaced.Cluster.ValueString())
	if err != nil {
		return nil // The deletion reports the error if it persists.
	}
	return e.Dependents(ctx, replaced.identity(), sortedTexts(replaced.Dependencies))
}
