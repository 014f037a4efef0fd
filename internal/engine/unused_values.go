package engine

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// UnusedValues returns a warning about the values of a plan that have no effect. It sends no request.
// configured says that the configuration changes the values or the chart.
func (e *Engine) UnusedValues(ctx context.Context, p *plan.Plan, configured bool) []fault.Warning {
	return e.planner().UnusedValues(ctx, p, configured)
}
