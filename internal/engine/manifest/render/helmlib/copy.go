package helmlib

import (
	"maps"
	"reflect"
)

// copyValues returns a deep copy of values. A map that occurs in several places is still one map in
// the copy. Helm shares global values between subcharts like this, and templates can change them.
func copyValues(values map[string]any) map[string]any { return copies{}.ofMap(values) }

// copies contains the copied maps by the addresses of their originals.
type copies map[uintptr]map[string]any

// ofMap returns a deep copy of a map, and the same copy each time.
func (c copies) ofMap(original map[string]any) map[string]any {
	address := reflect.ValueOf(original).Pointer()
	copied, known := c[address]
	if !known {
		copied = maps.Clone(original)
		c[address] = copied
		for key, item := range original {
			copied[key] = c.of(item)
		}
	}
	return copied
}

// of returns a deep copy of a value. Scalars need none.
func (c copies) of(value any) any {
	switch v := value.(type) {
	case map[string]any:
		return c.ofMap(v)
	case []any:
		return mapped(v, c.of)
	}
	return value
}

// mapped converts each item of a list. A list that is nil stays nil, because Helm tells them apart.
func mapped[From, To any](items []From, convert func(From) To) []To {
	if items == nil {
		return nil
	}
	converted := make([]To, len(items))
	for i, item := range items {
		converted[i] = convert(item)
	}
	return converted
}

// shallowCopy returns a pointer to a shallow copy.
func shallowCopy[T any](original *T) *T { return new(*original) }
