package object

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"
)

// UTF8 decodes the text of a file by its byte order mark, and removes the mark. Damaged UTF-16 stays as
// it is, so that parsers reject it. If all lines end in a carriage return, they get line feeds instead.
func UTF8(text []byte) []byte {
	text = withoutByteOrderMark(text)
	if bytes.IndexByte(text, '\n') < 0 && bytes.IndexByte(text, '\r') >= 0 {
		// These are the line ends of the classic Mac OS.
		return bytes.ReplaceAll(text, []byte("\r"), []byte("\n"))
	}
	return text
}

// withoutByteOrderMark returns a text in UTF-8, without its byte order mark. The mark is FE FF or FF FE for UTF-16,
// as Windows PowerShell writes it, and EF BB BF for UTF-8.
func withoutByteOrderMark(text []byte) []byte {
	order := unicode.LittleEndian
	switch {
	case bytes.HasPrefix(text, []byte("\xfe\xff")):
		order = unicode.BigEndian
	case !bytes.HasPrefix(text, []byte("\xff\xfe")):
		return bytes.TrimPrefix(text, []byte("\xef\xbb\xbf")) // It is no UTF-16.
	}

	encoding := unicode.UTF16(order, unicode.IgnoreBOM)
	decoded, err := encoding.NewDecoder().Bytes(text[2:])
	// The decoder silently replaces damaged characters. Only encoding the result again reveals them.
	again, _ := encoding.NewEncoder().Bytes(decoded)
	if err != nil || !bytes.Equal(again, text[2:]) {
		return text
	}
	return decoded
}

// EncodeForState is like [EncodeCanonical], for JSON that passes through Terraform. Terraform
// normalises texts to NFC, so JSON that this would change is written in ASCII.
func EncodeForState(content map[string]any) (string, error) {
	text, err := EncodeCanonical(content)
	if err != nil || norm.NFC.IsNormalString(text) {
		return text, err
	}

	// JSON escapes a character as its UTF-16 units.
	var escaped []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		if unit < utf8.RuneSelf {
			escaped = append(escaped, byte(unit))
		} else {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
	}
	return string(escaped), nil
}

// typingMistakes are causes that the errors of YAML parsers do not name.
var typingMistakes = []struct {
	symptom string
	cause   *regexp.Regexp
	advice  string
}{
	{"cannot start any token", regexp.MustCompile("(?m)^```"), "Remove the Markdown fence (```)"},
	{"cannot start any token", regexp.MustCompile(`(?m)^ *\t`), "Indent with spaces, not with tabs"},
	{"mapping values are not allowed", regexp.MustCompile("(?m)(^ *|:)\u00a0"), "Replace no-break spaces (U+00A0) with normal ones"},
}

// WithTypingAdvice adds the likely cause to the error of a YAML parser, if the text shows one.
func WithTypingAdvice(err error, text []byte) error {
	for _, mistake := range typingMistakes {
		if err != nil && strings.Contains(err.Error(), mistake.symptom) && mistake.cause.Match(text) {
			return fmt.Errorf("%w. %s", err, mistake.advice)
		}
	}
	return err
}
