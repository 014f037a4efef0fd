package cluster

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// EmptyObject returns an object without content, through which callers get at the schema of a kind. It returns nil if
// the cluster publishes no schema for the kind, or if that cannot be read.
func (c *Catalog) EmptyObject(kind schema.GroupVersionKind) *typed.TypedValue {
	converter, known, err := c.schemas.typeConverter(kind.GroupVersion())
	if err != nil || !known {
		return nil
	}

	empty := &unstructured.Unstructured{}
	empty.SetGroupVersionKind(kind)
	found, _ := converter.ObjectToTyped(empty) // The document may not have the kind yet.
	return found
}
