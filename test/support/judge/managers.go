package judge

import (
	"encoding/json"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// fieldSet is the content of an entry of managedFields.
type fieldSet map[string]fieldSet

// managersOf returns the field managers that have set a value. A part of a list without keys has none.
func managersOf(object *unstructured.Unstructured, steps []step) (managers []string) {
	for _, entry := range object.GetManagedFields() {
		var set fieldSet
		if entry.FieldsV1 != nil && json.Unmarshal(entry.FieldsV1.GetRawBytes(), &set) == nil && set.has(object.Object, steps) {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}

// has reports whether the set of a value has the field that the steps lead to.
func (s fieldSet) has(value any, steps []step) bool {
	if len(steps) == 0 {
		return true
	}
	if len(s) == 0 {
		return !slices.ContainsFunc(steps, func(s step) bool { return s.isItem }) // A selector is one value.
	}
	next := valueAt(value, steps[:1])
	for name, below := range s {
		keys, _, isItem := readSide(strings.TrimPrefix(name, "k:"))
		matches := name == "f:"+steps[0].field || isItem && holds(next, keys.value)
		if matches && below.has(next, steps[1:]) {
			return true
		}
	}
	return false
}
