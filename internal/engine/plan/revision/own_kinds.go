package revision

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
)

// Build renders the objects of a request. Some templates render a CRD only while the cluster lacks
// its kind. They do not see that kind if the CRD is their own, because the apply would prune it.
func (pv Previewer) Build(ctx context.Context, req desired.Request) (desired.Set, error) {
	set, err := pv.Renderer.Build(ctx, req)
	if err != nil {
		return set, err
	}
	omitted := omittedCRDs(req.Prior, set)
	if len(omitted) == 0 {
		return set, nil
	}

	// Either the author has dropped these CRDs, or the templates omit them because their kinds exist. A rendering
	// without these kinds tells which.
	req.Release.Capabilities = req.Release.Capabilities.Without(crd.APIVersions(omitted...))
	withoutKinds, err := pv.Renderer.Build(ctx, req)
	// If it fails, the first rendering stands. Its questions are then unknown, so any kind may matter.
	asked := component.AskedAPIs{All: true}
	if err == nil {
		asked = set.Rendered.Asked.Union(withoutKinds.Rendered.Asked)
		if len(omittedCRDs(req.Prior, withoutKinds)) < len(omitted) {
			set = withoutKinds
		}
	}

	// The choice depends on the questions of both renderings. They go into a copy, because the renderer has cached
	// the original.
	chosen := *set.Rendered
	chosen.Asked = asked
	set.Rendered = &chosen

	// The second rendering's error is ignored, but an interruption must not be.
	return set, ctx.Err()
}

// omittedCRDs returns the CRDs that the component owns according to its state, and that a rendering lacks.
func omittedCRDs(prior *record.Prior, set desired.Set) (omitted []object.Manifest) {
	for _, item := range prior.Items() {
		isItem := func(want *component.Want) bool { return want.ID == item.ID }
		isOwnCRD := item.ID.GroupKind() == crd.Kind && !item.OwnedByOthers
		if isOwnCRD && !slices.ContainsFunc(set.Rendered.Wants, isItem) {
			omitted = append(omitted, record.AppliedCRD(&item)...)
		}
	}
	return omitted
}
