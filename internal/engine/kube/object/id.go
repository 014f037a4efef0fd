package object

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// ID names one Kubernetes object. The version is left out: an object stays
// the same object when it is written in another version of its group.
//
// Records and private state store it under the names of the tags.
type ID struct {
	Group     string `json:"Group"`
	Kind      string `json:"Kind"`
	Namespace string `json:"Namespace"`
	Name      string `json:"Name"`
}

// IDOf returns the identity of an object. The namespace is the one in its metadata, which may be
// empty.
func IDOf(obj *unstructured.Unstructured) ID {
	gvk := obj.GroupVersionKind()
	return ID{Group: gvk.Group, Kind: gvk.Kind, Namespace: obj.GetNamespace(), Name: obj.GetName()}
}

// ParseID reads an identity as [ID.String] prints it.
func ParseID(text string) (ID, error) {
	parts := strings.Split(text, "/")
	if len(parts) < 2 || len(parts) > 3 || parts[0] == "" {
		return ID{}, fmt.Errorf("object id %q must have the form Kind.group/namespace/name", text)
	}

	kind, group, _ := strings.Cut(parts[0], ".")
	id := ID{Group: group, Kind: kind, Name: parts[len(parts)-1]}
	if len(parts) == 3 {
		id.Namespace = parts[1] // A cluster-scoped object has only two parts.
	}
	return id, nil
}

// GroupKind returns the kind of the object without its version.
func (id ID) GroupKind() schema.GroupKind {
	return schema.GroupKind{Group: id.Group, Kind: id.Kind}
}

// String returns "Kind.group/namespace/name". The group is left out for the core group, the
// namespace for cluster-scoped objects.
func (id ID) String() string {
	kind := id.GroupKind().String()
	if id.Namespace == "" {
		return kind + "/" + id.Name
	}
	return kind + "/" + id.Namespace + "/" + id.Name
}

// Compare orders identities by group, kind, namespace and name.
func (id ID) Compare(other ID) int {
	for _, pair := range [][2]string{
		{id.Group, other.Group}, {id.Kind, other.Kind},
		{id.Namespace, other.Namespace}, {id.Name, other.Name},
	} {
		if c := strings.Compare(pair[0], pair[1]); c != 0 {
			return c
		}
	}
	return 0
}

// ShortKind returns a kind as it reads in a sentence, such as "Deployment.apps" or "Secret".
func ShortKind(gk schema.GroupKind) string { return strings.TrimSuffix(gk.String(), ".") }
