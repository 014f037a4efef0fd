package check

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/stored"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// uncheckedObjects names the objects that the API server could not try, if the user has something to do about it.
func uncheckedObjects(ctx context.Context, f *findings) []notice.Notice {
	var unchecked []*decide.Change
	for _, change := range f.changeSet.Changes {
		switch {
		case change.AtPlan.Unchecked.Reason == "":
			// The dry run has passed, or there was nothing to try.
		case change.AtPlan.Unchecked.NeedsFirst != nil, f.getsFittingCRD(ctx, change):
			// The run itself brings what the object needs.
		case change.AtPlan.Unchecked.Forbidden != nil && !change.AtPlan.Takeover.CreateOrAdopt && f.readOnly != nil:
			// The one warning about read-only permissions covers it, unless the plan cannot even tell whether it
			// exists.
		default:
			unchecked = append(unchecked, change)
		}
	}
	return notice.Unchecked(unchecked)
}

// getsFittingCRD reports whether an object only lacks a CRD that the run brings in time. The apply waits for a missing
// kind. But if another component changes the schema, only depends_on makes sure that this happens first.
func (f *findings) getsFittingCRD(ctx context.Context, change *decide.Change) bool {
	newCRD, comes := f.checker.Peers.ChangingTypes.Load(change.ID.GroupKind())
	if !comes {
		return false
	}

	// Unserved means that the cluster lacks the kind, and CRDChanges that the present CRD has refused the object.
	own := slices.ContainsFunc(f.changeSet.Changes, func(other *decide.Change) bool { return other.Object == newCRD })
	ownCRDChanges := change.AtPlan.Unchecked.CRDChanges && own
	crdComesFirst := change.AtPlan.Unchecked.Unserved || ownCRDChanges
	return crdComesFirst && stored.Accepts(ctx, newCRD, change.Object)
}
