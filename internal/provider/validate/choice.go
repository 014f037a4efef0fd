package validate

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/schema/validator"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// OneOf accepts the given values.
func OneOf(accepted ...string) validator.String {
	return oneOf(func(a, b string) bool { return a == b }, nil, accepted)
}

// Policy is like [OneOf], but accepts each spelling of [component.SpellsPolicy]. For the keys of instead, which are
// likely mistakes, the error also says what to write.
func Policy(instead map[string]string, accepted ...string) validator.String {
	return oneOf(component.SpellsPolicy, instead, accepted)
}

// oneOf accepts a text that is the same as one of accepted, which must not be empty. instead maps likely mistakes to
// the value that the error suggests.
func oneOf(same func(text, value string) bool, instead map[string]string, accepted []string) validator.String {
	// List the values as in: "a", "b" or "c".
	quoted := make([]string, len(accepted))
	for i, value := range accepted {
		quoted[i] = strconv.Quote(value)
	}
	choices := quoted[len(quoted)-1]
	if len(quoted) > 1 {
		choices = strings.Join(quoted[:len(quoted)-1], ", ") + " or " + choices
	}
	must := "must be " + choices

	return Text("The value "+must+".", func(text string) error {
		if slices.ContainsFunc(accepted, func(value string) bool { return same(text, value) }) {
			return nil
		}
		if right, ok := instead[text]; ok {
			return errors.New("the value " + must + ". Instead of " + text + ", write " + strconv.Quote(right))
		}
		return errors.New("the value " + must)
	})
}
