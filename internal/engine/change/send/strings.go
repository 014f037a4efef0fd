package send

import (
	"regexp"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

const expectedStringWords = "expected string, got "

// foundCollection matches the beginning of a map or a list, which server-side apply prints in the syntax of Go:
// &value.valueUnstructured{Value:map[string]interface {}{…}}, or &{map[…]} in other versions.
var foundCollection = regexp.MustCompile(`^(?:&[\w.]*\{(?:Value:)?)?(map)?\[`)

// stringAdvice says how to correct the first field that a refusal expects to be a string. It prints no value.
func stringAdvice(refusal string) string {
	_, found, _ := strings.Cut(refusal, expectedStringWords)

	switch collection := foundCollection.FindStringSubmatch(found); {
	case collection == nil:
		// The manifest has neither a map nor a list there, but a number or a boolean.
		return "The value must be a string. " + object.ScalarForStringAdvice
	case collection[1] == "map":
		return "The value must be a string. " + object.MapForStringAdvice
	default:
		return "The value must be a string. " + object.ListForStringAdvice
	}
}
