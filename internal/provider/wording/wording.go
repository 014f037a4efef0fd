// Package wording formats the texts of diagnostics and schemas.
package wording

import (
	"regexp"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/path"
)

// InvalidTitle returns the title for an invalid value of an attribute. It leaves out keys and
// indices.
func InvalidTitle(at path.Path) string {
	var names []string
	for _, step := range at.Steps() {
		if name, ok := step.(path.PathStepAttributeName); ok {
			names = append(names, string(name))
		}
	}
	return "Invalid " + strings.Join(names, ".")
}

// firstWord matches a plain word in lower case at the beginning of a text. It does not match a name or a path, such
// as config_path or templates/a.yaml, which must not be capitalized.
var firstWord = regexp.MustCompile(`^[a-z]+ `)

// Sentence returns the text of an error as a sentence. A text of several lines ends with a list,
// and so without a period.
func Sentence(text string) string {
	if firstWord.MatchString(text) {
		text = strings.ToUpper(text[:1]) + text[1:]
	}
	if strings.Contains(text, "\n") || strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}

// Code formats a value for a description.
func Code(text string) string { return "`" + text + "`" }

// Codes formats values for a description.
func Codes(texts []string) string {
	quoted := make([]string, len(texts))
	for i, text := range texts {
		quoted[i] = Code(text)
	}
	return strings.Join(quoted, ", ")
}
