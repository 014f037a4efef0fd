// Package loss says which data a request destroys, and which losses a plan has announced. It sends no
// request, so plans and applies use the same rules.
//
// # The PVCs of custom resources
//
// A refresh lists the PVCs and each kind of their owners once for each namespace with custom resources. For a
// custom resource without a namespace, it lists those of all namespaces.
//
// Custom resources that are deleted together share one list of PVCs.
//
// A failed list stops the deletion of custom resources, but "skip_safeguards" ignores custom owners that
// cannot be read. A broken conversion webhook or API group only stops custom resources of the same domain,
// such as "kubevirt.io".
//
// # Where to look
//
//   - Which kinds can hold data? kinds.go.
//   - Which data does a request destroy? loss.go.
//   - Does a pending PVC hold data? pending_pvcs.go.
//   - Which PVCs does a workload mount? mounts.go.
//   - May two pods have one volume? exclusive.go, plan/check/reused_pvcs.go, apply/prune/vacate.go.
package loss

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Data is an object whose deletion destroys data: a PVC, a volume, a Namespace or a CRD.
type Data struct {
	ID object.ID `json:"id"`
	// UID is empty if only the name is known.
	UID types.UID `json:"uid,omitempty"`
	// FormerPVC is the PVC that a released volume was bound to, if a write destroys the volume.
	FormerPVC types.UID `json:"claim,omitempty"`
	// Owner is the custom resource with which a PVC is deleted.
	Owner object.ID `json:"-"`
	// Policy is [PVC.Policy].
	Policy string `json:"-"`
}

// DestroyedData returns the data that a request destroys. after are the replicas and policies that the object has after the
// request; nil for a deletion.
func DestroyedData(live DataOwner, after Rules) []Data {
	kind := live.ID.GroupKind()
	deletes := after == nil

	// The first case must stay first, because it has the exceptions to all others. The remaining cases exclude each
	// other.
	switch {
	case live.Unbound, live.Gone && deletes:
		// A PVC that was never bound holds no data. An object that is already being deleted is lost without this
		// request.
		return nil
	case kind == object.StatefulSetKind && deletes:
		// With whenDeleted: Delete, Kubernetes deletes the PVCs that have a pod. Whatever the policy, it also deletes
		// those with an owner reference to the StatefulSet. A PVC without a pod keeps that reference when the policy
		// changes to Retain.
		return live.selectPVCs(func(pvc PVC) bool {
			deletedByPolicy := live.Rules.DeletesPVCs() && live.hasPodFor(pvc)
			return pvc.Owned || deletedByPolicy
		})
	case kind == object.StatefulSetKind && after.DeletesSurplusPVCs():
		// whenScaled: Delete takes the PVCs of the replicas that this write removes. If an earlier scale-down has
		// already doomed a PVC, this write is not the cause.
		return live.selectPVCs(func(pvc PVC) bool {
			alreadyDoomed := live.Rules.DeletesSurplusPVCs() && !live.Rules.hasReplica(pvc.Ordinal)
			losesPod := live.hasPodFor(pvc) && !after.hasReplica(pvc.Ordinal)
			return losesPod && !alreadyDoomed
		})
	case IsCustom(kind) && deletes:
		return live.AllPVCs()
	case IsData(kind) && deletes:
		return []Data{{ID: live.ID, UID: live.UID}}
	case live.Released && after.Reclaims() && !live.Rules.Reclaims():
		// A volume has outlived its PVC. As soon as it gets the reclaim policy Delete or Recycle, Kubernetes acts on
		// that.
		return []Data{{ID: live.ID, UID: live.UID, FormerPVC: live.PVCUID}}
	}
	return nil
}

// NamedLosses is the data whose loss a plan announces to the user. An apply may destroy only this data.
type NamedLosses []Data

// Has reports whether data is itself a named loss. A newer object with the same name is other data.
func (n NamedLosses) Has(data Data) bool {
	return slices.ContainsFunc(n, func(namedLoss Data) bool {
		// Without a UID, as for a PVC that could not be listed, the name must suffice.
		mayBeSame := namedLoss.UID == data.UID || namedLoss.UID == "" || data.UID == ""
		return namedLoss.ID == data.ID && mayBeSame
	})
}

// Covers reports whether data is a named loss, or is part of one. A Namespace and a custom resource cover
// their PVCs, and a PVC covers its volume.
func (n NamedLosses) Covers(data Data) bool {
	return n.Has(data) || slices.ContainsFunc(n, func(namedLoss Data) bool {
		inside := namedLoss.ID.GroupKind() == object.NamespaceKind && namedLoss.ID.Name == data.ID.Namespace
		isItsOwner := namedLoss.ID == data.Owner
		isItsPVC := data.FormerPVC != "" && data.FormerPVC == namedLoss.UID
		return inside || isItsOwner || isItsPVC
	})
}

// Uncovered returns the data that no named loss covers.
func (n NamedLosses) Uncovered(lost []Data) []Data {
	return slices.DeleteFunc(slices.Clone(lost), n.Covers)
}

// Keys returns the IDs of data as a plan prints them.
func Keys(all []Data) []string {
	keys := make([]string, len(all))
	for i, data := range all {
		keys[i] = data.ID.String()
	}
	return keys
}
