package helm

import (
	"encoding/json"
	"math"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Values returns a copy of the values with the types that Helm uses for a YAML file. All
// numbers are float64, so that a chart prints them exactly like `helm template -f`, with the same
// rounding.
func Values(values map[string]any) map[string]any {
	if values == nil {
		return map[string]any{}
	}
	return helmValue(values).(map[string]any)
}

// helmValue returns a deep copy of a value in which all numbers are float64.
func helmValue(value any) any { return jsonvalue.Map(value, helmLeaf) }

// helmLeaf turns a number into a float64, and returns any other scalar as it is.
func helmLeaf(value any) any {
	switch v := value.(type) {
	case int64:
		return float64(v)
	case int:
		return float64(v)
	case json.Number:
		number, err := v.Float64()
		if err != nil || math.IsInf(number, 0) {
			// The number is out of the range of a float64. YAML parsers return the text.
			return v.String()
		}
		return number
	}
	return value
}
