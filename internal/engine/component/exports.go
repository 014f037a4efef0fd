package component

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Export is a field of a live object whose value others can use: the resource as an attribute, and
// objects of later waves as a variable.
type Export struct {
	// Object is the ID of the object. That of a custom resource may lack the namespace; see [Component.Spellings].
	Object string
	// Field is a JSON pointer.
	Field string
}

// IsOf reports whether the exported field belongs to an object.
func (e Export) IsOf(want *Want) bool { return slices.Contains(want.Spellings(), e.Object) }

// ValueIn returns the value of the exported field of a live object. It is empty if the field does not
// exist yet.
func (e Export) ValueIn(live map[string]any) string {
	value, _ := jsonvalue.ValueAt(live, e.Field)
	if value == nil {
		return ""
	}
	return object.LeafText(value)
}

var exportName = regexp.MustCompile(`^[_A-Za-z][_A-Za-z0-9]*$`)

// CheckExport reports what is wrong with an export, as far as that is known without the objects.
func CheckExport(name string, export Export) error {
	if !exportName.MatchString(name) {
		return fmt.Errorf("%q is not a valid name: use letters, digits and underscores, and do not begin with a digit", name)
	}

	id, err := object.ParseID(export.Object)
	if err != nil {
		return err
	}
	if id.GroupKind() == object.SecretKind {
		return fmt.Errorf("%s is a Secret, and Terraform would store its value in state. Use secretKeyRef instead, or substitute_from in another component",
			export.Object)
	}

	return jsonvalue.CheckPointer(export.Field)
}

// UnknownExports returns the sorted names of the exported values that are not known yet.
func (c Component) UnknownExports() []string {
	var unknown []string
	for _, name := range slices.Sorted(maps.Keys(c.Export)) {
		if _, known := c.Exported[name]; !known {
			unknown = append(unknown, name)
		}
	}
	return unknown
}
