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
// A change is planned three times: for the user's approval, by Terraform again right before the apply, and
// within the apply. apply says that this is the third. pace tells whether any apply of this run has begun.
func (pv Previewer) Current(
	ctx context.Context, req desired.Request, apply bool, pace *forecast.Pace,
) (preview.Preview, error) {
	// An apply that has got the kinds of Terraform's second plan must keep them. With suspend = true, no object is
	// applied, so the kinds do not matter.
	if pv.FixedCapabilities != nil || req.Component.Suspend {
		return pv.Preview(ctx, req)
	}

	if apply && req.Component.RenderAtApply {
		// The user has set render_at_apply to see what the run has installed since the plan.
		served, err := discover(ctx, pv.Access())
		if err != nil {
			return preview.New(req), err
		}
		// The renderer has cached the manifests of Terraform's second plan, whose lookups may have missed the objects
		// of a new kind. Make it repeat these lookups, and render again if an answer differs.
		req.Release.ClusterMayHaveChanged = true
		return pv.WithCapabilities(served).Preview(ctx, req)
	}

	// An update keeps the kinds that its refresh has stored, so that both of Terraform's plans agree. A create has
	// no stored kinds. It is rendered first, because only that shows whether its templates ask for any.
	v, err := pv.Preview(ctx, req)
	if err != nil || !v.Baseline.IsCreate() || !needsDiscovery(v, pace.IsApplying()) {
		return v, err
	}

	served, err := discover(ctx, pv.Access())
	// If the cached list was still right, so is the rendering.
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
		// Before any apply, the list is rarely outdated: only another type of resource can have read it earlier. So
		// discovery is only worth its requests if templates have asked for a missing kind, or for the whole list.
		// Kinds of OpenShift do not count: charts ask for them to recognize such a cluster, and no run installs
		// them.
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
