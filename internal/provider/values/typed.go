package values

import (
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"
)

// Mismatch is a part of a value that does not fit its type.
type Mismatch struct {
	At path.Path
	// Want is the type of the part. It is nil for a key that the type lacks.
	Want attr.Type
}

// Typed converts a dynamic value to a type of objects, maps, texts and booleans, as Terraform would. But it also
// returns the keys that Terraform would drop, unless they are null. A part of another type becomes null.
func Typed(at path.Path, value attr.Value, kind attr.Type) (attr.Value, []Mismatch) {
	value = underlying(value)
	if value.IsNull() {
		return nullOf(kind), nil
	}
	if value.IsUnknown() {
		return unknownOf(kind), nil
	}

	entries, hasEntries := entriesOf(value)
	text, hasText := textOf(value)
	objectType, wantsObject := kind.(types.ObjectType)
	mapType, wantsMap := kind.(types.MapType)
	switch {
	case wantsObject && hasEntries:
		return typedObject(at, entries, objectType)
	case wantsMap && hasEntries:
		return typedMap(at, entries, mapType)
	case kind.Equal(types.StringType) && hasText:
		return types.StringValue(text), nil
	case kind.Equal(types.BoolType) && (text == "true" || text == "false"):
		// Terraform turns a boolean into a text if a conditional makes a map of its object.
		return types.BoolValue(text == "true"), nil
	}
	return nullOf(kind), []Mismatch{{At: at, Want: kind}}
}

func typedObject(at path.Path, entries map[string]attr.Value, kind types.ObjectType) (attr.Value, []Mismatch) {
	var mismatches []Mismatch
	children := map[string]attr.Value{}
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		if want := kind.AttrTypes[name]; want != nil {
			var found []Mismatch
			children[name], found = Typed(at.AtName(name), entries[name], want)
			mismatches = append(mismatches, found...)
		} else if !underlying(entries[name]).IsNull() {
			mismatches = append(mismatches, Mismatch{At: at.AtName(name)})
		}
	}

	for name, want := range kind.AttrTypes {
		if children[name] == nil {
			children[name] = nullOf(want)
		}
	}
	return types.ObjectValueMust(kind.AttrTypes, children), mismatches
}

func typedMap(at path.Path, entries map[string]attr.Value, kind types.MapType) (attr.Value, []Mismatch) {
	var mismatches []Mismatch
	elements := map[string]attr.Value{}
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		var found []Mismatch
		elements[key], found = Typed(at.AtMapKey(key), entries[key], kind.ElemType)
		mismatches = append(mismatches, found...)
	}
	return types.MapValueMust(kind.ElemType, elements), mismatches
}

// underlying returns the content of a dynamic value, if it has one.
func underlying(value attr.Value) attr.Value {
	if dynamic, ok := value.(types.Dynamic); ok && dynamic.UnderlyingValue() != nil {
		return dynamic.UnderlyingValue()
	}
	return value
}

// entriesOf returns the children of an object or a map.
func entriesOf(value attr.Value) (map[string]attr.Value, bool) {
	switch v := value.(type) {
	case types.Object:
		return v.Attributes(), true
	case types.Map:
		return v.Elements(), true
	}
	return nil, false
}

// textOf returns a text, a number or a boolean as Terraform's function tostring does.
func textOf(value attr.Value) (string, bool) {
	switch v := value.(type) {
	case types.String:
		return v.ValueString(), true
	case types.Number:
		return v.ValueBigFloat().Text('f', -1), true
	case types.Bool:
		return v.String(), true
	}
	return "", false
}

// nullOf returns the null of a type that [Typed] supports.
func nullOf(kind attr.Type) attr.Value {
	switch k := kind.(type) {
	case types.ObjectType:
		return types.ObjectNull(k.AttrTypes)
	case types.MapType:
		return types.MapNull(k.ElemType)
	case basetypes.BoolType:
		return types.BoolNull()
	}
	return types.StringNull()
}

// unknownOf returns the unknown value of a type that [Typed] supports.
func unknownOf(kind attr.Type) attr.Value {
	switch k := kind.(type) {
	case types.ObjectType:
		return types.ObjectUnknown(k.AttrTypes)
	case types.MapType:
		return types.MapUnknown(k.ElemType)
	case basetypes.BoolType:
		return types.BoolUnknown()
	}
	return types.StringUnknown()
}
