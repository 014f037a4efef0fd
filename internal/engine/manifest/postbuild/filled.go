package postbuild

import (
	"maps"
	"reflect"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// filledField is a field that variables have filled, before the patches.
type filledField struct {
	at    position
	value any
	// names are those of the variables.
	names []string
	// text is the value as it was written, if only the schema of a custom resource can tell whether it is a
	// string, as for 17 or no. Otherwise, it is empty. It becomes [object.Substituted.Text].
	text string
}

// filledFields describes the field of a replacement, which has got a value. In a custom resource, it adds the fields
// within that value, because the schema may demand another type for each of them.
func (r replacement) filledFields(value any, isCustomResource bool) []filledField {
	if len(r.values) == 0 {
		return nil // The text has a "$", as in "$$", but no variable.
	}

	whole := filledField{at: r.at, value: value, names: slices.Sorted(maps.Keys(r.values))}
	if !isCustomResource || !isPrintedPlain(r.before) {
		// The type is certain: a built-in kind has its Go type, and a text such as "a: ${V}" is always a string.
		return []filledField{whole}
	}
	return whole.withParts(r.node())
}

// withParts returns a field, and those within a list or map that it contains. node is the value as YAML.
// It is nil if the value cannot be read as YAML, and so is a string.
func (f filledField) withParts(node *yaml.Node) []filledField {
	if node == nil {
		return []filledField{f}
	}

	var parts []filledField
	switch value := f.value.(type) {
	case nil:
		// The field is unset, so it has no type to correct.
	case []any:
		for i, inner := range node.Content {
			part := filledField{at: f.at.item(i), value: value[i], names: f.names}
			parts = append(parts, part.withParts(inner)...)
		}
	case map[string]any:
		for pair := range slices.Chunk(node.Content, 2) {
			key := pair[0].Value
			part := filledField{at: f.at.entry(key), value: value[key], names: f.names}
			parts = append(parts, part.withParts(pair[1])...)
		}
	default:
		// Without quotes, 17 can be a number or a string, and no a boolean or a string.
		if typed, ok := object.ResolveScalar(node.Value); ok && typed != nil && isPlain(node) {
			f.text = node.Value
		}
	}
	return append(parts, f)
}

// pointers returns where an object has the value after its patches, which can replace it or move it within a list.
func (f filledField) pointers(content map[string]any) []string {
	isOther := func(pointer string) bool {
		value, exists := jsonvalue.ValueAt(content, pointer)
		return !exists || !reflect.DeepEqual(value, f.value)
	}
	if pointer := f.at.tokens.Pointer(); !isOther(pointer) {
		return []string{pointer}
	}

	// A patch may have inserted an item before the value. So try every index of each list, which is nil in path.
	pattern := slices.Clone(f.at.tokens)
	for i, key := range f.at.path {
		if key == nil {
			pattern[i] = "*"
		}
	}
	return slices.DeleteFunc(jsonvalue.Expand(content, pattern.Pointer()), isOther)
}

// result returns the manifest of an item, and notes in it which fields still have the values of variables.
func (i *item) result() object.Manifest {
	manifest := i.Manifest
	for _, f := range i.filled {
		for _, pointer := range f.pointers(manifest.Object.Object) {
			manifest.Substituted = append(manifest.Substituted,
				object.Substituted{Pointer: pointer, Names: f.names, Text: f.text})
		}
	}
	return manifest
}
