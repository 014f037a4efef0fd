package stored

import (
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

// ValidateValues returns what the API server would say about the values of an object under a CRD; nil if they
// are valid. The error can quote secrets.
func ValidateValues(crdObject, obj *unstructured.Unstructured) error {
	compiled := compile(crd.SchemasOf(crdObject)[obj.GroupVersionKind().Version])
	if compiled == nil {
		// The CRD has no usable schema for the object's version, so there is nothing to validate with.
		return nil
	}
	return validation.ValidateCustomResource(nil, obj.Object, compiled.values).ToAggregate()
}
