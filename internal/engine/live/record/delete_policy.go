package record

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

// StaysAsAdopted reports whether an object stays because it was adopted, and has no delete policy of its own.
// This applies to PVCs, PVs, Namespaces and CRDs, which may hold data of others, and to objects that a controller owns.
func (i Item) StaysAsAdopted() bool {
	mayServeOthers := i.Controlled || loss.IsData(i.ID.GroupKind())
	return i.Adopted && !i.DeleteExplicit && mayServeOthers
}

// StrictestDeletePolicy combines an item's delete policy with that in the annotation of its live object. The latter
// must be orphan, orphan-on-delete or orphan-on-apply. The result keeps the object whenever either of them would.
func StrictestDeletePolicy(item Item, live component.DeletePolicy) component.DeletePolicy {
	eitherKeeps := func(deletion bool) bool { return item.DeletePolicy.Orphans(deletion) || live.Orphans(deletion) }
	// For example, orphan-on-delete in the manifest and orphan-on-apply on the live object add up to orphan.
	keptInDestroy := eitherKeeps(true)
	keptInPrune := eitherKeeps(false)
	// If somebody annotates an adopted PVC with orphan-on-apply, a destroy must still keep it.
	if item.StaysAsAdopted() || (keptInDestroy && keptInPrune) {
		return component.DeleteOrphan
	}

	// The item keeps the object in no case that the annotation does not cover.
	return live
}

// OrphanMoved gives the policy orphan to the items that other components take over, so that a destroy leaves them in
// the cluster. movesTo has the new component of each such object, by key.
func OrphanMoved(items []Item, movesTo map[string]string) {
	for i := range items {
		if movesTo[items[i].Key] != "" {
			items[i].DeletePolicy = component.DeleteOrphan
			items[i].DeleteExplicit = true
		}
	}
}

// InheritOrphanPolicy gives the component's delete_policy to the items whose objects have no annotation of their own.
// That policy can be newer than the inventory. It only counts if it keeps objects in a destroy.
func InheritOrphanPolicy(items []Item, policy component.DeletePolicy) {
	keepsInDestroy := policy == component.DeleteOrphan || policy == component.DeleteOrphanOnDelete
	for i := range items {
		if !items[i].DeleteExplicit && keepsInDestroy {
			items[i].DeletePolicy = policy
		}
	}
}
