package values

import (
	"reflect"

	"github.com/hashicorp/terraform-plugin-framework/types"
)

// Same reports whether two values differ in no more than their Terraform types, for example
// if one is an object and the other one is a map.
func Same(a, b types.Dynamic) bool {
	if a.IsNull() || b.IsNull() {
		return false
	}
	before, _, err := Of(b)
	if err != nil {
		return false
	}
	after, unknown, err := Of(a)
	return err == nil && len(unknown) == 0 && reflect.DeepEqual(before, after)
}

// SameText reports whether two texts in YAML or JSON contain the same values.
func SameText(a, b types.String) bool {
	if a.IsNull() || b.IsNull() || a.IsUnknown() {
		return false
	}
	before, err := ParseSensitive(b.ValueString())
	if err != nil {
		return false
	}
	after, err := ParseSensitive(a.ValueString())
	return err == nil && reflect.DeepEqual(before, after)
}
