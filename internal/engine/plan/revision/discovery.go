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

// Current is [Previewer.Preview] with the kinds that the cluster serves now, unless a refresh or a plan has fixed them.
// This process does not notice when other providers or operators install a kind. apply says that the plan is applied at once.
func (pv Previewer) Current(ctx context.Context, req desired.Request, apply bool, pace *forecast.Pace) (preview.Preview, error) {
	if pv.FixedCapabilities != nil || req.Component.Suspend {
		return pv.Preview(ctx, req)
	}
	if apply && req.Component.RenderAtApply {
		served, err := discover(ctx, pv.Access())
		if err != nil {
			return preview.New(req), err
		}
		// With old discovery, the lookups of the repeated plan have found no object of a new kind.
		req.Release.Written = true
		return pv.WithCapabilities(served).Preview(ctx, req)
	}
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

// needsDiscovery reports whether a rendering may rest on old discovery. That is rare before the first apply of a
// component, because only another type of resource can have read it. Then, only a missing kind is worth the requests.
func needsDiscovery(v preview.Preview, applying bool) bool {
	asked := v.Desired.Rendered.Asked
	if !applying {
		asked.Names = slices.DeleteFunc(slices.Clone(asked.Names), func(api string) bool {
			return desired.IsOfOpenShift(api) || slices.Contains(v.Release.Capabilities.APIVersions, api)
		})
	}
	return desired.AsksForCustomAPIs(asked)
}

// discover returns what the cluster offers at this moment.
func discover(ctx context.Context, s *session.Access) (component.Capabilities, error) {
	if err := s.ProviderCluster().Catalog.Rediscover(ctx); err != nil {
		return component.Capabilities{}, s.ConnectionError(err)
	}
	return observe.Capabilities(ctx, s)
}
