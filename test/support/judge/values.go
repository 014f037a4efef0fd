package judge

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

// holds reports whether a live value has all that a plan shows. The API server adds defaults and leaves out empty
// values, and others can add fields and items.
func holds(live, shown any) bool {
	switch want := shown.(type) {
	case map[string]any:
		has, ok := live.(map[string]any)
		for name, value := range want {
			if !holds(has[name], value) {
				return false
			}
		}
		return ok || live == nil
	case []any:
		has, _ := live.([]any)
		for _, item := range want {
			i := slices.IndexFunc(has, func(other any) bool { return holds(other, item) })
			if i < 0 {
				return false
			}
			has = has[i+1:]
		}
		return true
	}
	return asksForDefault(shown) || isMasked(shown) || isSpelled(live, shown)
}

// asksForDefault reports whether the API server takes a value for none.
func asksForDefault(shown any) bool { return shown == nil || shown == "" }

func isMasked(shown any) bool {
	text, _ := shown.(string)
	return mask.MatchString(text)
}

// isSpelled reports whether a live value is how the API server stores a string, a number or a boolean.
func isSpelled(live, shown any) bool {
	want := fmt.Sprint(shown)
	if live == nil {
		return shown == false || shown == json.Number("0")
	}
	if mayBe(want, fmt.Sprint(live)) {
		return true
	}
	quantity, err := resource.ParseQuantity(want)
	if err != nil {
		return false
	}
	if text, ok := live.(string); ok {
		// A parsed quantity remembers its text.
		return text == quantity.String() || text == canonical(quantity)
	}
	number, err := resource.ParseQuantity(fmt.Sprint(live))
	return err == nil && number.Cmp(quantity) == 0
}

func canonical(quantity resource.Quantity) string {
	number, suffix := quantity.CanonicalizeBytes(nil)
	return string(number) + string(suffix)
}

// encoded returns a value as JSON on one line.
func encoded(value any) string {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return fmt.Sprint(value)
	}
	return strings.TrimSuffix(text.String(), "\n")
}
