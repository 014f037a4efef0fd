package spec

import (
	"regexp"
	"strings"
)

// longText matches a long quoted text in a message of a template engine. It is a whole template, or
// a whole value.
var longText = regexp.MustCompile(`"(?:[^"\\]|\\.){161,}"`)

// Shorten cuts long quoted texts and long lines of a message, and limits the number of its lines.
func Shorten(message string) string {
	message = longText.ReplaceAllStringFunc(message, func(text string) string {
		// The cut may be in the middle of a character.
		return strings.ToValidUTF8(text[:80], "") + `…"`
	})

	lines := strings.Split(message, "\n")
	for i, line := range lines {
		if len(line) > 1000 {
			lines[i] = strings.ToValidUTF8(line[:1000], "") + "…"
		}
	}
	if len(lines) > 40 {
		lines = append(lines[:40], "…")
	}
	return strings.Join(lines, "\n")
}

// ParserMessage returns the message of a YAML error without prefixes that do not help the author of
// a template.
func ParserMessage(err error) string {
	text := strings.TrimPrefix(err.Error(), "error converting YAML to JSON: ")
	return Shorten(strings.TrimPrefix(text, "yaml: "))
}
