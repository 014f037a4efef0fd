package template

import (
	"fmt"
	"reflect"
	"strings"
)

// views are the types with fields that the function component returns.
var views = []reflect.Type{
	reflect.TypeFor[componentView](),
	reflect.TypeFor[componentSpec](),
	reflect.TypeFor[componentStatus](),
	reflect.TypeFor[namespacedName](),
}

// noSuchField explains that a value lacks a field. goType is the name of its type, as text/template prints it. For a
// typo such as {{ component.Spec.Value }}, the message lists the existing fields.
func noSuchField(field, goType string) string {
	for _, view := range views {
		if view.String() != strings.TrimPrefix(goType, "*") {
			continue
		}

		var names []string
		for _, known := range reflect.VisibleFields(view) {
			names = append(names, known.Name)
		}
		return fmt.Sprintf("the field %q does not exist. Existing fields: %s", field, strings.Join(names, ", "))
	}
	return fmt.Sprintf("%q cannot be read, because the value that should contain it has no fields", field)
}
