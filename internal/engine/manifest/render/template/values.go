package template

import (
	"encoding/json"
	"math"
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// mergeValues merges two maps recursively, where above wins, and converts their numbers with [withExactNumbers]. The
// result is a deep copy, so templates may change it.
func mergeValues(below, above map[string]any) map[string]any {
	merged, _ := withExactNumbers(jsonvalue.Merge(below, above)).(map[string]any)
	return merged
}

// withExactNumbers returns a deep copy of a value in which whole numbers are int64, so that they print all digits.
func withExactNumbers(value any) any {
	return jsonvalue.Map(value, func(leaf any) any {
		switch v := leaf.(type) {
		case int:
			return int64(v)
		case float64:
			// From 2^53 on, a float cannot hold every whole number, so its last digits may be wrong.
			if v == math.Trunc(v) && math.Abs(v) < 1<<53 {
				return int64(v)
			}
		case json.Number:
			return exactNumber(v)
		}
		return leaf
	})
}

// exactNumber converts a number to int64 or float64, if that prints the same digits. Otherwise it keeps the text, as
// for 1.10, which would become 1.1.
func exactNumber(number json.Number) any {
	text := number.String()
	if whole, err := strconv.ParseInt(text, 10, 64); err == nil && strconv.FormatInt(whole, 10) == text {
		return whole
	}
	if float, err := strconv.ParseFloat(text, 64); err == nil && formatFloat(float) == text {
		return float
	}
	return number
}

// formatFloat prints a float as in JSON, and whole numbers without an exponent.
func formatFloat(float float64) string {
	text, err := json.Marshal(float)
	if err != nil {
		return strconv.FormatFloat(float, 'g', -1, 64) // JSON has neither NaN nor infinity.
	}
	return string(text)
}
