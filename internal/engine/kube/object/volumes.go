package object

import (
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// HasVolumes reports whether objects of a kind are persistent volumes, or can request some.
func HasVolumes(kind schema.GroupKind) bool {
	return kind == PVCKind || kind == VolumeKind || kind == StatefulSetKind
}

// CompareSizes compares two quantities of an object. It returns 0 if one of them is invalid or missing.
func CompareSizes(a, b any) int {
	first, errA := resource.ParseQuantity(LeafText(a))
	second, errB := resource.ParseQuantity(LeafText(b))
	if errA != nil || errB != nil {
		return 0
	}
	return first.Cmp(second)
}

// PVCSize is the pointer to the size in a PVC, or in a PVC template.
const PVCSize = "/spec/resources/requests/storage"
