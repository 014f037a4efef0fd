package object

import (
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// CompareSizes compares two quantities of an object. It returns 0 if one of them is invalid or missing.
func CompareSizes(a, b any) int {
	first, errA := resource.ParseQuantity(LeafText(a))
	second, errB := resource.ParseQuantity(LeafText(b))
	if errA != nil || errB != nil {
		return 0
	}
	return first.Cmp(second)
}

// Capacity returns the real size of a PVC's volume, or nil if it has none.
func Capacity(pvc map[string]any) any { return jsonvalue.At(pvc, "status", "capacity", "storage") }

// CanAskForLess reports whether a PVC may lower its request to a size, because its volume has not grown that far. Only
// the versions of Kubernetes that allow this report allocatedResources.
func CanAskForLess(pvc map[string]any, size any) bool {
	return jsonvalue.At(pvc, "status", "allocatedResources") != nil && CompareSizes(size, Capacity(pvc)) > 0
}

// PVCSize is the pointer to the size in a PVC, or in a PVC template.
const PVCSize = "/spec/resources/requests/storage"
