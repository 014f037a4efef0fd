package crd

import (
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// KindInManifest returns the kind that an object defines, or the zero value if it is no CRD. A patch names no kind,
// so the live object answers for it. Both objects may be nil.
func KindInManifest(manifest, live *unstructured.Unstructured) schema.GroupKind {
	for _, obj := range []*unstructured.Unstructured{manifest, live} {
		if obj == nil || obj.GroupVersionKind().GroupKind() != Kind {
			continue
		}
		if defined := DefinedKind(obj); defined.Group != "" && defined.Kind != "" {
			return defined
		}
	}
	return schema.GroupKind{}
}

// kindName matches the name of a kind, but not the placeholder that the state has for a masked value.
var kindName = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9-]*$`)

// KindInState returns the kind that a CRD defines, from the JSON that the provider has stored of it. It returns the
// zero value for other objects. A result with only a group means that the CRD may define any kind of that group.
func KindInState(id object.ID, stateJSON string) schema.GroupKind {
	if id.GroupKind() != Kind {
		return schema.GroupKind{}
	}

	// The API server requires the name PLURAL.GROUP. The plural can be any word, so it says nothing about the kind.
	_, group, _ := strings.Cut(id.Name, ".")

	kind, _ := jsonvalue.At(jsonvalue.Object(stateJSON), "spec", "names", "kind").(string)
	if !kindName.MatchString(kind) {
		// The JSON is empty if an apply was killed before it could store it. And it has a placeholder instead of the
		// kind if ignore_fields names /spec, for example.
		return schema.GroupKind{Group: group}
	}
	return schema.GroupKind{Group: group, Kind: kind}
}

// Index has the IDs of CRDs by the kind that they define, as [KindInState] returns it. A CRD whose kind is unknown is
// under its group alone.
type Index map[schema.GroupKind][]object.ID

// Add adds an object to the index if it is a CRD.
func (x Index) Add(id object.ID, stateJSON string) {
	if defined := KindInState(id, stateJSON); defined.Group != "" {
		x[defined] = append(x[defined], id)
	}
}

// CascadeRootsOf returns the cascade roots of an object, whose deletion may also delete it. These are its
// Namespace, and the indexed CRDs that may define its kind.
func (x Index) CascadeRootsOf(id object.ID) []object.ID {
	var roots []object.ID
	if id.Namespace != "" {
		roots = append(roots, object.ID{Kind: object.NamespaceKind.Kind, Name: id.Namespace})
	}

	roots = append(roots, x[id.GroupKind()]...)
	// A CRD of the same group whose kind is unknown may define this one.
	return append(roots, x[schema.GroupKind{Group: id.Group}]...)
}
