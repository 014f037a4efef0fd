package template

import (
	"encoding/json"
	"math"
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// merge merges values, and converts their numbers. It does not change or keep its arguments.
func merge(below, above map[string]any) map[string]any {
	merged, _ := exact(jsonvalue.Merge(below, above)).(map[string]any)
	return merged
}

// exact copies a value. It converts numbers to the type that keeps all digits: int64 for whole
// numbers.
func exact(value any) any {
	return jsonvalue.Map(value, func(leaf any) any {
		switch v := leaf.(type) {
		case int:
			return int64(v)
		case float64:
			if v == math.Trunc(v) && math.Abs(v) < 1<<53 {
				return int64(v)
			}
		case json.Number:
			return exactNumber(v)
		}
		return leaf
	})
}

// exactNumber converts a number to a type that prints the same digits, or keeps its text if there
// is none.
func exactNumber(number json.Number) any {
	text := number.String()
	if whole, err := strconv.ParseInt(text, 10, 64); err == nil && strconv.FormatInt(whole, 10) == text {
		return whole
	}
	if float, err := strconv.ParseFloat(text, 64); err == nil && plain(float) == text {
		return float
	}
	return number
}

// plain prints a float as in JSON, and whole numbers without an exponent.
func plain(float float64) string {
	text, err := json.Marshal(float)
	if err != nil {
		return strconv.FormatFloat(float, 'g', -1, 64) // not a number
	}
	return string(text)
}
