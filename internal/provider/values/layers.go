package values

import (
	"errors"
	"fmt"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// readLayer converts the attribute values, or one entry of its list, into a map. Like a values file of Helm, such a
// layer overrides those before it. It can be an object, a YAML string, or again a list of layers. path is empty for
// the attribute itself. Unknown values and errors are collected in r.
func (r *valueReader) readLayer(path string, v attr.Value) map[string]any {
	if v.IsUnknown() {
		r.unknown = append(r.unknown, path)
		return nil
	}
	if v.IsNull() {
		return nil
	}

	var values map[string]any
	var err error
	switch v := v.(type) {
	case types.Dynamic:
		// An attribute that accepts any type wraps its value.
		values = r.readLayer(path, v.UnderlyingValue())
	case types.Object:
		values = r.readMap(path, v.Attributes())
	case types.Map:
		values = r.readMap(path, v.Elements())
	case types.List:
		values = r.mergeLayers(path, v.Elements())
	case types.Tuple:
		values = r.mergeLayers(path, v.Elements())
	case types.String:
		values, err = inputs.ParseValues("the string", []byte(v.ValueString()), r.helmVersion)
		if errors.Is(err, inputs.ErrNoMap) {
			// The user has probably written the path of a file instead of its content.
			err = fmt.Errorf(`%w. To use a file, write file("values.yaml")`, err)
		}
	default:
		err = fmt.Errorf("the values must be an object such as { replicas = 2 }, a YAML string, or a list of them, got a %s", kindOf(v))
	}

	if err != nil && path != "" {
		err = fmt.Errorf("entry %s: %w", path, err)
	}
	if err != nil {
		r.errs = append(r.errs, err)
	}
	return values
}

// mergeLayers converts the entries of a list, and merges them. Later ones take precedence.
func (r *valueReader) mergeLayers(path string, elements []attr.Value) map[string]any {
	layers := make([]map[string]any, len(elements))
	for i, element := range elements {
		layers[i] = r.readLayer(fmt.Sprintf("%s[%d]", path, i), element)
	}
	return inputs.MergeValues(layers...)
}
