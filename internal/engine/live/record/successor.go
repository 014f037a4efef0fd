package record

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// Successor is a StatefulSet that is about to replace another one, and to adopt its pods. The record
// holds it from before the deletion until it exists with its field managers. If a run is killed in between,
// only this copy still has the fields that other managers had set.
type Successor struct {
	// Object is the whole StatefulSet, with the UID and the field managers of its predecessor.
	Object *unstructured.Unstructured `json:"object"`
	// Masked are the JSON pointers to its secret values.
	Masked []string `json:"masked,omitempty"`
}
