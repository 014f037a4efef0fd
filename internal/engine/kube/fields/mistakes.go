package fields

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Mistake is a field of a manifest that the API server refuses.
type Mistake struct {
	// Path is the field as messages name it, and Pointer the JSON pointer to it.
	Path, Pointer string
	// Meant is the known name that is nearest to an unknown one; empty if none is close.
	Meant string
}

// Mistakes are the unknown fields and the invalid quantities of one manifest. The API server names only one unknown
// field of each map, and never the field of a quantity.
type Mistakes struct{ Unknown, Quantities []Mistake }

// quantityType is the name of quantities in the schemas of built-in kinds.
const quantityType = "io.k8s.apimachinery.pkg.api.resource.Quantity"

// MistakesIn checks a manifest against the schema of another object of its kind.
func MistakesIn(manifest map[string]any, like *typed.TypedValue) Mistakes {
	var found Mistakes
	found.visit(like.Schema(), like.TypeRef(), manifest, Mistake{})
	return found
}

// visit adds the mistakes in a value. ref is its type among the types of the schema, and at is its place.
func (m *Mistakes) visit(types *schema.Schema, ref schema.TypeRef, value any, at Mistake) {
	if ref.NamedType != nil && *ref.NamedType == quantityType {
		_, err := resource.ParseQuantity(strings.TrimSpace(object.LeafText(value)))
		if err != nil && value != nil { // A null only leaves the field unset.
			m.Quantities = append(m.Quantities, at)
		}
		return
	}

	atom, _ := types.Resolve(ref)
	if items, isList := value.([]any); isList && atom.List != nil {
		for i, item := range items {
			inner := Mistake{Path: fmt.Sprintf("%s[%d]", at.Path, i), Pointer: fmt.Sprintf("%s/%d", at.Pointer, i)}
			m.visit(types, atom.List.ElementType, item, inner)
		}
	}

	entries, isMap := value.(map[string]any)
	if !isMap || atom.Map == nil {
		return // Only a map has unknown fields. The API server itself names a value of the wrong type.
	}
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		inner := Mistake{Path: at.Path + "." + name, Pointer: at.Pointer + "/" + jsonvalue.Escape(name)}
		field, declared := atom.Map.FindField(name)
		switch {
		case declared:
			m.visit(types, field.Type, entries[name], inner)
		case atom.Map.ElementType != schema.TypeRef{}:
			// The map allows any key, as labels do.
			m.visit(types, atom.Map.ElementType, entries[name], inner)
		default:
			inner.Meant = phrase.Nearest(name, declaredNames(atom.Map))
			m.Unknown = append(m.Unknown, inner)
		}
	}
}

func declaredNames(of *schema.Map) (names []string) {
	for _, field := range of.Fields {
		names = append(names, field.Name)
	}
	return names
}
