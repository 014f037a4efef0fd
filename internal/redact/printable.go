package redact

import (
	"regexp"
	"strings"
	"unicode"
)

// printable returns a text without anything that a terminal would interpret instead of printing it:
// control sequences, control characters, and marks that change the direction of writing. Line
// breaks and tabs stay.
func printable(text string) string {
	if !strings.ContainsFunc(text, isUnprintable) {
		return strings.ToValidUTF8(text, "\uFFFD")
	}

	text = strings.ReplaceAll(strings.ToValidUTF8(text, "\uFFFD"), "\r\n", "\n")
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\r', r == '\u2028', r == '\u2029':
			// The text that follows would overwrite the line.
			return '\n'
		case isUnprintable(r):
			return -1
		}
		return r
	}, escapes.ReplaceAllString(text, ""))
}

// isUnprintable reports whether a character is a control or format character, or Unicode's separator of lines or
// paragraphs. Newlines and tabs are printable.
func isUnprintable(r rune) bool {
	return r != '\n' && r != '\t' &&
		(unicode.IsControl(r) || unicode.Is(unicode.Cf, r) || r == '\u2028' || r == '\u2029')
}

// escapes matches the control sequences of terminals: those with a function (CSI), those with a
// text such as a title (OSC and similar), and those of a single character.
var escapes = regexp.MustCompile("(?s)(?:\x1b\\[|\u009b)[0-?]*[ -/]*[@-~]|(?:\x1b[\\]PX^_]|[\u0090\u0098\u009d-\u009f]).*?(?:\x07|\x1b\\\\|\u009c|$)|\x1b[ -/]*[0-~]?")
