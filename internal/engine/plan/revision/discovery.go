package revision

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Current is [Previewer.Preview], but repeats API discovery where an outdated list of kinds would matter.
// This process caches that list, and does not notice when other providers or operators install a CRD.
//
// apply says that the plan is made within an apply. pace tells whether any apply of this run has begun.
func (pv Previewer) Current(
	ctx context.Context, req desired.Request, apply bool, pace *forecast.Pace,
) (preview.Preview, error) {
	// Either an earlier plan has fixed the kinds, or no object will be applied.
	if pv.FixedCapabilities != nil || req.Component.Suspend {
		return pv.Preview(ctx, req)
	}

	if apply && req.Component.RenderAtApply {
		// The user has set render_at_apply to see what the run has installed since the plan.
		served, err := discover(ctx, pv.Access())
		if err != nil {
			return preview.New(req), err
		}
		// With old discovery, the lookups of the repeated plan have found no object of a new kind.
		// Written makes the renderer repeat them before it reuses that rendering.
		req.Release.Written = true
		return pv.WithCapabilities(served).Preview(ctx, req)
	}

	// An update keeps the kinds that its refresh has stored, so that both of Terraform's plans agree.
	// For a create, only the rendering shows whether the templates care about kinds.
	v, err := pv.Preview(ctx, req)
	if err != nil || !v.Baseline.IsCreate() || !needsDiscovery(v, pace.IsApplying()) {
		return v, err
	}

	served, err := discover(ctx, pv.Access())
	if err != nil || slices.Equal(served.APIVersions, v.Capabilities.APIVersions) {
		return v, err
	}
	return pv.WithCapabilities(served).Preview(ctx, req)
}

// needsDiscovery reports whether templates have asked for kinds that may have come or gone since this
// process has listed them. applying says that the apply of any component has begun in this run.
func needsDiscovery(v preview.Preview, applying bool) bool {
	asked := v.Desired.Rendered.Asked
	if !applying {
		// The list is rarely old yet, because only another type of resource can have read it earlier.
		// So only a missing kind is worth the requests. Those of OpenShift come with the cluster.
		asked.Names = slices.DeleteFunc(slices.Clone(asked.Names), func(api string) bool {
			return desired.IsOfOpenShift(api) || slices.Contains(v.Release.Capabilities.APIVersions, api)
		})
	}
	return desired.AsksForCustomAPIs(asked)
}

// discover returns the version of Kubernetes, and the kinds that the cluster serves at this moment.
func discover(ctx context.Context, access *session.Access) (component.Capabilities, error) {
	if err := access.ProviderCluster().Catalog.Rediscover(ctx); err != nil {
		return component.Capabilities{}, access.ConnectionError(err)
	}
	return observe.Capabilities(ctx, access)
}
