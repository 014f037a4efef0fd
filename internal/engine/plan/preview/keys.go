package preview

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// RenamedKeys returns the objects of the state that need another key, by their former one. A key follows the manifest,
// so it changes when a chart adds the namespace to a custom resource, or gains its CRD.
//
// With another target_namespace, a key without a namespace passes to a new object. The former one gets its full ID.
func (p Preview) RenamedKeys() map[string]object.ID {
	// With suspend = true, the plan repeats the state, so the keys stay. A takeover is the exception.
	keepsState := p.Component.Suspend && !p.Baseline.IsTakingOver()
	if p.Baseline.IsCreate() || keepsState {
		return nil
	}

	renamed := map[string]object.ID{}
	// This maps each ID that a rendered object can have in the cluster to the ID in its manifest.
	manifestIDs := p.Desired.Placements(p.Component.ObjectNamespace())
	for _, item := range p.Baseline.Prior.Private.Inventory {
		id, err := object.ParseID(item.ID)
		if err != nil {
			continue
		}

		manifestID, stays := manifestIDs[id]
		_, keyIsUsed := p.Planned.Objects[item.Key]
		// An ID without a namespace is ambiguous: the object is cluster-scoped, or the cluster has never served its
		// kind, so that its scope is unknown. An object in the state has existed, which rules out the latter. If the
		// manifest has no namespace either, the key is the same for both scopes.
		knowsScope := id.Namespace != "" || p.Baseline.Prior.Objects[item.Key] != "" || manifestID.Namespace == ""
		keyLacksNamespace := id.Namespace != "" && item.ID != item.Key
		switch {
		case stays && knowsScope && manifestID.String() != item.Key:
			// The same object is still rendered, and its manifest has gained or lost the namespace.
			renamed[item.Key] = manifestID
		case !stays && keyIsUsed && keyLacksNamespace:
			// The key now means an object in another target_namespace. The former one needs its own, to be pruned.
			renamed[item.Key] = id
		}
	}
	return renamed
}
