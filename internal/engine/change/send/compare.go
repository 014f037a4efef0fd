package send

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Substance returns the content of an object without the fields that every write changes.
func Substance(s *session.Access, obj *unstructured.Unstructured) map[string]any {
	copied := obj.DeepCopy()
	unstructured.RemoveNestedField(copied.Object, "metadata", "annotations", s.OwnerLabels().Digest())
	for _, field := range []string{"generation", "managedFields", "resourceVersion"} {
		unstructured.RemoveNestedField(copied.Object, "metadata", field)
	}
	return copied.Object
}
