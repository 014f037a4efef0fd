package plan

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// Offline computes the planned values without a cluster, because the configuration of the provider
// is not known yet.
func (pl Planner) Offline(ctx context.Context, c component.Component, prior *record.Prior, options Options) (*Plan, error) {
	c, in, err := pl.Previewer.Renderer.Inputs.PinAndRead(ctx, c, prior, nil, options.Apply)
	if err != nil {
		return nil, err
	}
	v, err := pl.Previewer.Preview(ctx, desired.Request{Component: c, Baseline: record.NewBaseline(record.Found{}, prior), Inputs: in})
	if err != nil {
		return &Plan{Preview: v}, pl.Trials().ExplainFailure(ctx, v, trialOptions(options), false, err)
	}
	v.Planned = v.Planned.WithoutCluster()
	p := uncheckedPlan(v)
	if prior == nil && !p.Suspended {
		p.Checked.Warnings = notice.Warnings(c.String(), notice.GitOpsWithoutCluster(pl.Access.Options.AnnotationPrefix, v.Desired.Rendered.Wants))
	}
	return pl.accountForPeers(ctx, p, options, nil)
}
