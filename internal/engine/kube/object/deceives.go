package object

import (
	"strings"
	"unicode"
)

// MisleadsTerminal reports whether a terminal would show a text differently from what it is. Control characters can hide parts
// of it, and Unicode's bidirectional controls can reorder them. The line ends of Windows are harmless.
func MisleadsTerminal(text string) bool {
	return strings.ContainsFunc(strings.ReplaceAll(text, "\r\n", "\n"), func(r rune) bool {
		isControl := r != '\n' && r != '\t' && unicode.IsControl(r)
		isBidiOverride := r >= '\u202a' && r <= '\u202e'
		isBidiIsolate := r >= '\u2066' && r <= '\u2069'
		return isControl || isBidiOverride || isBidiIsolate
	})
}
