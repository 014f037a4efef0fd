package engine

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// Apply carries out a plan. It fails if the planned objects differ from approved, which are those
// that the user has approved, by key; nil if they are not known. The result is correct even if
// Apply returns an error.
func (e *Engine) Apply(ctx context.Context, p *plan.Plan, approved map[string]string) (*apply.Result, error) {
	defer e.reads.forget(p.Preview.Component.Identity())
	defer e.peers.Forecast.Withdraw(p.Preview.Component.Identity().Key())
	e.peers.Applied.Store(p.Preview.Component.Identity().Key(), !p.Suspended)
	ctx, heard := cluster.CollectWarnings(ctx)
	result, err := apply.Run(ctx, e.planner(), p, approved)
	result.Warnings = append(result.Warnings, notice.Warnings(p.Preview.Component.String(), notice.Server(e.access, p.Checked.Changes, heard))...)
	if err == nil && result.Record != nil {
		result.Private.DataOwners = observe.PVCOwners(ctx, e.access, result.Record.Inventory)
		result.Private.Fingerprint = e.fingerprintAfter(ctx, p, result)
	}
	return result, err
}
