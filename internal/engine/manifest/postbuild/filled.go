package postbuild

import (
	"maps"
	"reflect"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// filled is a field that variables have filled, before the patches.
type filled struct {
	at    position
	value any
	names []string
	// text becomes [object.Substituted.Text].
	text string
}

// fields returns the field of a replacement with its value. In a custom resource, it adds the scalars whose type is
// unknown.
func (r replacement) fields(value any, custom bool) []filled {
	if len(r.values) == 0 {
		return nil
	}
	whole := filled{at: r.at, value: value, names: slices.Sorted(maps.Keys(r.values))}
	if !custom || !isPrintedPlain(r.before) {
		return []filled{whole}
	}
	return whole.withParts(r.node())
}

// withParts returns a field, and those within a list or map that it contains. node is its YAML, and can be nil.
func (f filled) withParts(node *yaml.Node) []filled {
	if node == nil {
		return []filled{f}
	}
	var parts []filled
	switch value := f.value.(type) {
	case nil:
	case []any:
		for i, inner := range node.Content {
			part := filled{at: f.at.item(i), value: value[i], names: f.names}
			parts = append(parts, part.withParts(inner)...)
		}
	case map[string]any:
		for pair := range slices.Chunk(node.Content, 2) {
			key := pair[0].Value
			part := filled{at: f.at.entry(key), value: value[key], names: f.names}
			parts = append(parts, part.withParts(pair[1])...)
		}
	default:
		if typed, ok := object.ResolveScalar(node.Value); ok && typed != nil && isPlain(node) {
			f.text = node.Value
		}
	}
	return append(parts, f)
}

// pointers returns where an object has the value after its patches, which can replace it or move it within a list.
func (f filled) pointers(content map[string]any) []string {
	isOther := func(pointer string) bool {
		value, exists := jsonvalue.ValueAt(content, pointer)
		return !exists || !reflect.DeepEqual(value, f.value)
	}
	if pointer := f.at.tokens.Pointer(); !isOther(pointer) {
		return []string{pointer}
	}
	pattern := slices.Clone(f.at.tokens)
	for i, key := range f.at.path {
		if key == nil {
			pattern[i] = "*"
		}
	}
	return slices.DeleteFunc(jsonvalue.Expand(content, pattern.Pointer()), isOther)
}

// result returns the manifest of an item, with what is known about its variables.
func (i *item) result() object.Manifest {
	manifest := i.Manifest
	for _, f := range i.filled {
		for _, pointer := range f.pointers(manifest.Object.Object) {
			manifest.Substituted = append(manifest.Substituted, object.Substituted{Pointer: pointer, Names: f.names, Text: f.text})
		}
	}
	return manifest
}
