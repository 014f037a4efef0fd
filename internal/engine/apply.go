package engine

import (
	"cmp"
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// Apply carries out a plan. It fails if the planned objects differ from approved, which are those
// that the user has approved, by key; nil if they are not known. The result is correct even if
// Apply returns an error.
func (e *Engine) Apply(ctx context.Context, p *plan.Plan, approved map[string]string) (*apply.Result, error) {
	comp := p.Preview.Component
	id := comp.Identity()

	// Cached responses are out of date after the apply. So is the forecast, which tells the plans of
	// other components what this one is still going to install or change.
	defer e.reads.forget(id)
	defer e.peers.Forecast.Withdraw(id.Key())

	// Terraform actions that follow in this run may print the logs of pods, because the apply has learned which secrets
	// to mask. With suspend = true, it applies nothing, so the running pods may have other secrets.
	e.peers.Applied.Store(id.Key(), !p.Suspended)

	// The API server attaches warnings to its responses, for example about a deprecated API version.
	ctx, serverWarnings := cluster.CollectWarnings(ctx)
	result, err := apply.Run(ctx, e.planner(), p, approved)
	notices := notice.Server(e.access, p.Checked.Changes, serverWarnings)
	result.Warnings = append(result.Warnings, notice.Warnings(comp.String(), notices)...)

	if e.access.Options.CheckShortcuts {
		err = cmp.Or(crd.CheckShared(), err)
	}
	if err == nil && result.Record != nil {
		// Prepare the next plan. Even without a refresh, it must be able to name the PVCs that custom
		// resources own. And if its inputs match the fingerprint, it can skip the rendering.
		// A suspended component whose record is lost has no result.Record, and keeps its private state.
		result.Private.DataOwners = observe.PVCOwners(ctx, e.access, result.Record.Inventory)
		result.Private.Fingerprint = e.fingerprintAfter(ctx, p, result)
	}
	return result, err
}
