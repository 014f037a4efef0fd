package plan

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// Offline computes the planned values without a cluster. The configuration of the provider is not known yet, for
// example because the same run creates the cluster.
func (pl Planner) Offline(
	ctx context.Context, comp component.Component, prior *record.Prior, options Options,
) (*Plan, error) {
	comp, in, err := pl.Previewer.Renderer.Inputs.PinAndRead(ctx, comp, prior, nil, options.Apply)
	if err != nil {
		return nil, err
	}

	v, err := pl.Previewer.Preview(ctx, desired.Request{
		Component: comp,
		Baseline:  record.NewBaseline(record.Found{}, prior),
		Inputs:    in,
	})
	if err != nil {
		// A chart may fail for lack of a kind or an object that the cluster will have. ExplainFailure turns that
		// into a missing input, of which the plan only warns.
		return nil, pl.Trials().ExplainFailure(ctx, v, trialOptions(options), false, err)
	}

	// Without live objects, the plan cannot tell whether a new object is created or adopted.
	v.Planned = v.Planned.WithoutCluster()
	p := uncheckedPlan(v)
	if prior == nil && !p.Suspended {
		// This is a create. One of its checks needs only the manifests: that for annotations of Flux and Argo CD.
		notices := notice.GitOpsWithoutCluster(pl.Access.Options.AnnotationPrefix, v.Desired.Rendered.Wants)
		p.Checked.Warnings = notice.Warnings(comp.String(), notices)
	}
	return pl.accountForPeers(ctx, p, options, nil)
}
