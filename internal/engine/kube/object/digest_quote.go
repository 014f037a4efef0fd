package object

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/rangetable"
)

// assignedInUnicode17 is part of the format of stored digests. Never raise the version.
var assignedInUnicode17 = rangetable.Assigned("17.0.0")

// QuoteForDigest quotes a text as the verb %q of Go 1.27 does, with which stored digests were made.
//
// That verb escapes the characters that Unicode has not assigned yet, so its result changes with each new Unicode.
// This also affects binary data: the random bytes of a keystore usually contain such a character.
func QuoteForDigest(text string) string {
	var quoted strings.Builder
	escape := func(part string) {
		inQuotes := strconv.QuoteToASCII(part)
		quoted.WriteString(inQuotes[1 : len(inQuotes)-1])
	}

	written := 0
	for i, r := range text {
		isInvalidByte := r == utf8.RuneError && !strings.HasPrefix(text[i:], string(utf8.RuneError))
		if r < utf8.RuneSelf || isInvalidByte || !unicode.Is(assignedInUnicode17, r) || !strconv.IsPrint(r) {
			continue
		}

		escape(text[written:i])
		quoted.WriteRune(r)
		written = i + utf8.RuneLen(r)
	}
	escape(text[written:])
	return `"` + quoted.String() + `"`
}
