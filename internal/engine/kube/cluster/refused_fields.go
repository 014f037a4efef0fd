package cluster

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Scalar is the type of a value that is neither a list nor a map.
type Scalar string

// The types of scalars.
const (
	String  Scalar = "string"
	Number  Scalar = "number"
	Boolean Scalar = "boolean"
)

var scalarWords = map[string]Scalar{"string": String, "numeric": Number, "number": Number, "integer": Number, "boolean": Boolean}

// ExpectedScalar returns the type that a refusal demands for the field at a JSON pointer; empty if it demands none.
// It reads the words of server-side apply, which has no structured causes, and those of the validation of CRDs.
func ExpectedScalar(refusal, pointer string) Scalar {
	match := matchField(refusal, pointer, `(?:: expected| in body must be of type) (\w+)`)
	if match == nil {
		return ""
	}
	return scalarWords[match[1]]
}

// RefusesField reports whether a refusal names the field at a JSON pointer.
func RefusesField(refusal, pointer string) bool { return matchField(refusal, pointer, ": ") != nil }

// RefusesDuplicates reports whether server-side apply refuses the list at a JSON pointer for items with the same key.
func RefusesDuplicates(refusal, pointer string) bool {
	return matchField(refusal, pointer, ": duplicate entries for key") != nil
}

// matchField finds a field that is followed by a pattern. An item that is named by its keys matches every index.
func matchField(refusal, pointer, following string) []string {
	var pattern strings.Builder
	pattern.WriteString(`(?:^|[\s\[])\.?`)
	for i, token := range strings.Split(pointer, "/")[1:] {
		name := regexp.QuoteMeta(jsonvalue.Unescape(token))
		_, indexErr := strconv.Atoi(token)
		switch {
		case i == 0:
			pattern.WriteString(name)
		case indexErr != nil:
			pattern.WriteString(`(?:\.` + name + `|\[` + name + `\])`)
		default:
			pattern.WriteString(`(?:\.` + name + `|\[` + name + `\]|\[[^\]"]*=(?:"(?:[^"\\]|\\.)*"|[^\]"])*\])`)
		}
	}
	compiled, err := regexp.Compile(pattern.String() + following)
	if err != nil {
		return nil // The key is not valid UTF-8.
	}
	return compiled.FindStringSubmatch(refusal)
}
