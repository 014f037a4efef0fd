package prune

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
)

// finalizerMayNeed reports whether a removal takes away something that a finalizer may need, such as a Secret or a
// role. An object that stays counts only if its patch is undone, which can remove a key or a rule.
func finalizerMayNeed(removal *leave.Fate) bool {
	return operators.IsNeededByFinalizers(removal.Item.ID.GroupKind()) && (!removal.Stays() || removal.Action == leave.Unpatch)
}

// isFinalized reports whether an operator may clean up after an object. Every custom resource counts, because the
// finalizers can be on its children, as with an ApplicationSet.
func isFinalized(removal *leave.Fate, live observe.LiveObjects) bool {
	id := removal.Item.ID
	// An orphan stays, so nothing cleans up after it. What a finalizer may need, such as a Secret, waits for the
	// finalized objects, and so cannot be one of them. Namespaces, StorageClasses and the like have a later rank than
	// deleteRegular, so a Secret cannot wait for them.
	if removal.Stays() || finalizerMayNeed(removal) || rankOf(id.GroupKind(), false) != deleteRegular {
		return false
	}
	return !object.IsBuiltin(id.Group) || (live[id] != nil && object.HasControllerFinalizer(live[id]))
}

// neededByFinalizers returns the objects whose deletion waits for the finalizers of the same delete-order. For
// example, the Secret with a password stays until the custom resource of its database is gone. To avoid a circular
// wait, an object does not wait if it has a finalizer itself, or depends on an object that is finalized.
func neededByFinalizers(removals leave.Fates, live observe.LiveObjects) map[object.ID]bool {
	waves := map[int]leave.Fates{}
	for _, removal := range removals {
		waves[removal.Item.DeleteOrder] = append(waves[removal.Item.DeleteOrder], removal)
	}

	needed := map[object.ID]bool{}
	for _, wave := range waves {
		deletedFirst := finalizedAndDependents(wave, live)
		for _, removal := range wave {
			id := removal.Item.ID
			// deletedFirst is empty if no operator has to clean up in this wave.
			followsFinalized := len(deletedFirst) > 0 && !deletedFirst[id]
			hasOwnFinalizer := live[id] != nil && len(live[id].GetFinalizers()) > 0
			if followsFinalized && finalizerMayNeed(removal) && !hasOwnFinalizer {
				needed[id] = true
			}
		}
	}
	return needed
}

// finalizedAndDependents returns the objects that are finalized, and those that must be deleted before them.
func finalizedAndDependents(wave leave.Fates, live observe.LiveObjects) map[object.ID]bool {
	found := map[object.ID]bool{}
	isFound := func(id object.ID) bool { return found[id] }

	// Chains of depends-on can have any length, so this repeats until a pass finds nothing new.
	for known := -1; known < len(found); {
		known = len(found)
		for _, removal := range wave {
			if isFinalized(removal, live) || slices.ContainsFunc(removal.Item.DependsOn, isFound) {
				found[removal.Item.ID] = true
			}
		}
	}
	return found
}
