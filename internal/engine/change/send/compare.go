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

// FieldOwners returns the fields of each entry of managedFields as text. It leaves out their times and their
// order, so that two results are equal if the same managers have the same fields.
func FieldOwners(obj *unstructured.Unstructured) map[string]string {
	owners := map[string]string{}
	for _, entry := range obj.GetManagedFields() {
		name := string(entry.Operation) + " " + entry.Manager + " " + entry.Subresource + " " + entry.APIVersion
		if entry.FieldsV1 != nil {
			owners[name] = entry.FieldsV1.GetRawString()
		}
	}
	return owners
}
