package loss

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// An OwnerReader returns the object that an owner reference names; nil if it is not known to exist.
type OwnerReader func(metav1.OwnerReference) (*metav1.PartialObjectMetadata, error)

// FindOwned picks the PVCs that descend from a custom resource, unless they are being deleted. If an owner cannot
// be read, it continues with the other PVCs, and returns the first error.
func (d *DataOwner) FindOwned(pvcs []metav1.PartialObjectMetadata, read OwnerReader) (failure error) {
	for i := range pvcs {
		pvc := &pvcs[i]
		if pvc.DeletionTimestamp != nil {
			continue
		}
		owned, err := d.isAncestorOf(pvc, read, map[types.UID]bool{})
		failure = cmp.Or(failure, err)
		if owned {
			d.PVCs = append(d.PVCs, PVC{
				Namespace:   pvc.Namespace,
				Name:        pvc.Name,
				UID:         pvc.UID,
				Owned:       true,
				Annotations: pvc.Annotations,
			})
		}
	}
	return failure
}

// isAncestorOf follows the owner references of an object upwards, until one names the data owner. It stops at pods,
// whose PVCs are temporary. seen has the visited owners, so that a cycle ends. An error counts only if no other
// reference leads to the data owner.
func (d *DataOwner) isAncestorOf(
	dependent *metav1.PartialObjectMetadata, read OwnerReader, seen map[types.UID]bool,
) (_ bool, failure error) {
	if d.owns(dependent) {
		return true, nil
	}

	for _, ref := range dependent.OwnerReferences {
		isPod := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind() == object.PodKind
		if seen[ref.UID] || isPod {
			continue
		}
		seen[ref.UID] = true

		owner, err := read(ref)
		if owner == nil {
			// The owner no longer exists, or cannot be read.
			failure = cmp.Or(failure, err)
			continue
		}

		found, err := d.isAncestorOf(owner, read, seen)
		if found {
			return true, nil
		}
		failure = cmp.Or(failure, err)
	}
	return false, failure
}
