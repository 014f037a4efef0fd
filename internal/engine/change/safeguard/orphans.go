package safeguard

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// checkOrphans refuses to delete a type or Namespace with an object that the component orphans.
// With skip_safeguards, it is the only check of a prune or a destroy. A rollback still has all checks.
func (g Safeguard) checkOrphans(ctx context.Context, removals leave.Fates) error {
	var existing leave.Fates
	for _, removal := range removals {
		if removal.Stays() {
			live, err := observe.GetItem(ctx, g.access, &removal.Item)
			if err != nil {
				return err
			}
			if live == nil {
				// Somebody has deleted the object, so there is nothing to keep.
				continue
			}
		}
		existing = append(existing, removal)
	}
	return g.refusal(endangeredOrphans(existing), "")
}

// checkOrphansInRecreated refuses to recreate a type or Namespace with an object that a prune would keep. That
// object may leave in this apply, or still be among the changes.
func (g Safeguard) checkOrphansInRecreated(
	ctx context.Context, changes []*decide.Change, leaving leave.Fates,
) error {
	if len(rootsAmong(changes, isRecreated)) == 0 {
		return nil
	}

	// Ask as if the recreated objects were deleted, and as if those that a prune would keep were orphaned.
	removals := slices.DeleteFunc(slices.Clone(leaving), func(removal *leave.Fate) bool { return !removal.Stays() })
	for _, change := range changes {
		switch {
		case isRecreated(change):
			// The recorded item of a CRD has its kind. Without that, each orphan of its API group counts.
			item := cmp.Or(change.Recorded, &record.Item{ID: change.ID})
			removals = append(removals, &leave.Fate{Item: *item})
		case change.Recorded == nil:
			// The object is new to the component, so no policy keeps it yet.
		case leave.InPrune(*change.Recorded).Stays():
			removals = append(removals, leave.InPrune(*change.Recorded))
		}
	}
	return g.checkOrphans(ctx, removals)
}

// endangeredOrphans returns a line about each type or Namespace that is deleted, but contains objects that
// the component orphans. It sends no request.
func endangeredOrphans(removals leave.Fates) []string {
	orphans := orphansByRoot(removals)
	var lines []string
	for _, removal := range removals {
		if !removal.Stays() {
			root := removal.Item.ID
			what := noun{"object to keep", "objects to keep"}
			lines = append(lines, inUseLine(root.String(), what, orphans[root])...)
		}
	}
	return lines
}

// orphansByRoot returns the keys of the component's own objects that it orphans, by their Namespace and CRD.
func orphansByRoot(removals leave.Fates) map[object.ID][]string {
	orphans := map[object.ID][]string{}
	crds := removals.CRDs()
	for _, removal := range removals {
		// An object that is only patched or awaited is not the component's to keep. Neither is one that is meant to
		// disappear: a purged object, or a finished Job with ttlSecondsAfterFinished.
		if removal.Stays() && !removal.Item.OwnedByOthers && !removal.Item.MayBeAbsent() {
			for _, root := range crds.CascadeRootsOf(removal.Item.ID) {
				orphans[root] = append(orphans[root], removal.Item.Key)
			}
		}
	}
	return orphans
}

// OrphansBlockDestroyWarning returns a warning if the provider will refuse to destroy a component, because of
// objects that it orphans.
func OrphansBlockDestroyWarning(component, prefix string, removals leave.Fates) (fault.Warning, bool) {
	lines := endangeredOrphans(removals)
	warning := fault.Warning{
		Title: fmt.Sprintf("Component %s cannot be destroyed yet", component),
		Lines: append(lines, " Deleting a namespace or CRD would also delete the objects to keep. "+keepAdvice(prefix)+
			" Until then, a destroy fails before it deletes anything."),
	}
	return warning, len(lines) > 0
}

func keepAdvice(prefix string) string {
	return "To keep the namespace or CRD with its objects, annotate it with " +
		prefix + "/delete-policy: orphan, and apply. " + giveUpAdvice
}

const giveUpAdvice = "Otherwise, delete these objects first, or move their data."
