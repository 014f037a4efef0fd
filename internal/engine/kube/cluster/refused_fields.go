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

// scalarWords are the names that server-side apply and OpenAPI have for the types of scalars.
var scalarWords = map[string]Scalar{
	"string":  String,
	"numeric": Number,
	"number":  Number,
	"integer": Number,
	"boolean": Boolean,
}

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

// matchField searches a refusal for the field at a JSON pointer, followed by a regular expression. It returns the
// match with its groups, or nil. For /spec/ports/0/name, the server may write .spec.ports[0].name or
// spec.ports.0.name.
func matchField(refusal, pointer, following string) []string {
	var pattern strings.Builder
	// The path must begin here, so that /spec/a does not match .spec.template.spec.a.
	pattern.WriteString(`(?:^|[\s\[])\.?`)
	for i, token := range strings.Split(pointer, "/")[1:] {
		name := regexp.QuoteMeta(jsonvalue.Unescape(token))
		_, indexErr := strconv.Atoi(token)
		switch {
		case i == 0:
			pattern.WriteString(name)
		case indexErr != nil:
			// A key is written as .key or as [key].
			pattern.WriteString(`(?:\.` + name + `|\[` + name + `\])`)
		default:
			// An index is written likewise. But server-side apply names an item by its keys, as in [port=80], which
			// does not tell its position. So that form matches every index.
			pattern.WriteString(`(?:\.` + name + `|\[` + name + `\]|\[[^\]"]*=(?:"(?:[^"\\]|\\.)*"|[^\]"])*\])`)
		}
	}

	compiled, err := regexp.Compile(pattern.String() + following)
	if err != nil {
		return nil // The key is not valid UTF-8.
	}
	return compiled.FindStringSubmatch(refusal)
}
