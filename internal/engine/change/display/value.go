package display

import (
	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Scalar returns the value at a JSON pointer as JSON. It is empty for a map or a list, and if messages must not
// print the value.
func (v View) Scalar(content map[string]any, pointer string) string {
	value, _ := jsonvalue.ValueAt(v.privacy.Cover(content), pointer)
	switch value.(type) {
	case map[string]any, []any:
		return ""
	}
	if v.privacy.NoValues || isUnprintable(value) {
		return ""
	}
	return diff.JSON(value)
}
