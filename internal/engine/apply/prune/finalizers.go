package prune

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// mayBeNeeded reports whether a removal takes away something that a finalizer may need.
func mayBeNeeded(removal *record.Removal) bool {
	return operators.IsNeededByFinalizers(removal.Item.ID.GroupKind()) && (!removal.Orphan || removal.Restores)
}

// isFinalized reports whether an operator may clean up after an object. Every custom resource counts, because the
// finalizers can be on its children, as with an ApplicationSet.
func isFinalized(removal *record.Removal, live observe.LiveObjects) bool {
	id := removal.Item.ID
	if removal.Orphan || mayBeNeeded(removal) || stageOf(id.GroupKind(), false) != deleteRegular {
		return false
	}
	return !object.IsBuiltin(id.Group) || live[id] != nil && object.HasControllerFinalizer(live[id])
}

// neededByFinalizers returns the objects that wait for the finalizers of their delete-order. Nothing may wait in a
// circle. So an object does not wait if it has a finalizer itself, or depends on an object that is finalized.
func neededByFinalizers(removals []*record.Removal, live observe.LiveObjects) map[object.ID]bool {
	waves := map[int][]*record.Removal{}
	for _, removal := range removals {
		waves[removal.Item.DeleteOrder] = append(waves[removal.Item.DeleteOrder], removal)
	}
	needed := map[object.ID]bool{}
	for _, wave := range waves {
		first := finalizedAndDependents(wave, live)
		for _, removal := range wave {
			id := removal.Item.ID
			if len(first) > 0 && !first[id] && mayBeNeeded(removal) && (live[id] == nil || len(live[id].GetFinalizers()) == 0) {
				needed[id] = true
			}
		}
	}
	return needed
}

// finalizedAndDependents returns the objects that are finalized, and those that must be deleted before them.
func finalizedAndDependents(wave []*record.Removal, live observe.LiveObjects) map[object.ID]bool {
	found := map[object.ID]bool{}
	for known := -1; known < len(found); {
		known = len(found)
		for _, removal := range wave {
			if isFinalized(removal, live) || slices.ContainsFunc(removal.Item.DependsOn, func(id object.ID) bool { return found[id] }) {
				found[removal.Item.ID] = true
			}
		}
	}
	return found
}
