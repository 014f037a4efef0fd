package leave

import "github.com/kubewave/terraform-provider-component/internal/engine/live/record"

// InPrune returns the fate that the policies alone give an object which is no longer rendered.
func InPrune(item record.Item) *Fate { return ByPolicy(item, false) }

// InDestroy returns the fates that the policies alone give the objects of a deleted component.
func InDestroy(inventory []record.Item) Fates {
	fates := make(Fates, len(inventory))
	for i, item := range inventory {
		fates[i] = ByPolicy(item, true)
	}
	return fates
}

// ByPolicy is the rule that needs nothing but the item, which has the strictest of the delete policies that apply to
// it. wholeComponent is true for a destroy or a replacement, and false for a prune.
func ByPolicy(item record.Item, wholeComponent bool) *Fate {
	fate := &Fate{Item: item}
	orphaned := item.DeletePolicy.Orphans(wholeComponent)

	// The order matters. A patched object also belongs to another owner, but needs its patch taken back. Among
	// the other cases, the first one gives the reason that the user reads.
	switch {
	case item.IsPatch && orphaned:
		// A patched object is never deleted, so its delete policy only decides about the patch.
		fate.Keep(KeptPatch, "")
	case item.IsPatch:
		fate.Keep(Patched, "")
	case item.OwnedByOthers:
		fate.Keep(OfOthers, "")
	case orphaned:
		fate.Keep(Policy, "")
	case item.StaysAsAdopted():
		fate.Keep(Adopted, "")
	}
	return fate
}
