package plan

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// rendersAtApply reports whether the component leaves the objects of a plan to its apply. A changed argument is
// enough: it can switch on an object whose kind is still missing.
func (p *Plan) rendersAtApply(options Options) bool {
	isEmpty := p.NothingToDo && options.SameArguments
	return p.Preview.Component.RenderAtApply && !options.Apply && !isEmpty
}

// requestedDeferral leaves the objects unknown for [component.Handling.RenderAtApply]. It waits for no other plan. The
// components that are planned already improve its estimate.
func (pc *peerCheck) requestedDeferral(ctx context.Context) *Deferral {
	c, peers := pc.of.Component, pc.planner.Peers
	var announced []forecast.Announcement
	if !peers.Pace.IsApplying() {
		announced = peers.Forecast.Watch(c.Identity().Key(), func(ctx context.Context, later forecast.Announcement) []fault.Warning {
			return pc.warnOfUnknown(ctx, later, false)
		})
	}
	t, found := pc.try(ctx, announced, true)
	d := &Deferral{Warning: notice.RenderedAtApply(c, found), Influenced: found != nil, onlyAdds: true}
	if d.Influenced {
		pc.told.Store(true)
		// The repeated plan of an update has the kinds of the refresh, so new kinds end none of its problems.
		keepsKinds := !pc.of.Baseline.IsCreate() && t.changesAPIs()
		d.onlyAdds = keepsKinds || t.onlyAdds(found)
	}
	switch {
	case pc.planner.Access.Options.SkipChecks.Has(component.CheckEstimate):
	case d.Influenced:
		d.Estimate = t.estimate(ctx)
	default:
		d.Estimate = estimateOf(pc.of)
	}
	return d
}

// KnowsLosses reports whether a plan with a deferral names all data that its apply may destroy. It cannot while
// policies or variables are unknown.
func (p *Plan) KnowsLosses() bool {
	c := p.Preview.Component
	return c.RenderAtApply && !p.Preview.OpenSettings && len(c.Unresolved) == 0
}

// estimateOf presents a preview without placeholders as the probable change.
func estimateOf(v preview.Preview) *preview.Estimate {
	return &preview.Estimate{Placeholders: [2]preview.Preview{v, v}, Replaced: redact.New()}
}
