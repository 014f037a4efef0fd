// Package tfvalue writes Terraform's values in unit tests.
package tfvalue

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// Unknown is the value of an option that is not known until apply.
type Unknown struct{}

// Attributes is a block or an object; what is left out is null.
type Attributes map[string]any

// Raw makes a value of a type from a plain one.
func Raw(t *testing.T, kind tftypes.Type, value any) tftypes.Value {
	t.Helper()
	if kind.Is(tftypes.DynamicPseudoType) {
		kind = typeOf(value)
	}
	switch value := value.(type) {
	case nil:
		return tftypes.NewValue(kind, nil)
	case Unknown:
		return tftypes.NewValue(kind, tftypes.UnknownValue)
	case Attributes:
		kinds := kind.(tftypes.Object).AttributeTypes
		children := map[string]tftypes.Value{}
		for name := range value {
			if kinds[name] == nil {
				t.Fatalf("there is no option %q", name)
			}
		}
		for name, kind := range kinds {
			children[name] = Raw(t, kind, value[name])
		}
		return tftypes.NewValue(kind, children)
	case []any:
		elements := []tftypes.Value{}
		for _, element := range value {
			elements = append(elements, Raw(t, elementType(kind), element))
		}
		return tftypes.NewValue(kind, elements)
	case map[string]any:
		elements := map[string]tftypes.Value{}
		for name, element := range value {
			elements[name] = Raw(t, kind.(tftypes.Map).ElementType, element)
		}
		return tftypes.NewValue(kind, elements)
	default:
		return tftypes.NewValue(kind, value)
	}
}

// typeOf returns the type of a value for a dynamic attribute.
func typeOf(value any) tftypes.Type {
	switch value := value.(type) {
	case Attributes:
		kinds := map[string]tftypes.Type{}
		for name, child := range value {
			kinds[name] = typeOf(child)
		}
		return tftypes.Object{AttributeTypes: kinds}
	case map[string]any:
		return tftypes.Map{ElementType: tftypes.String}
	case string:
		return tftypes.String
	case bool:
		return tftypes.Bool
	case int:
		return tftypes.Number
	}
	return tftypes.DynamicPseudoType
}

// elementType returns the type of the elements of a list or a set.
func elementType(kind tftypes.Type) tftypes.Type {
	if set, ok := kind.(tftypes.Set); ok {
		return set.ElementType
	}
	return kind.(tftypes.List).ElementType
}
