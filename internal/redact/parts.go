package redact

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// Parts masks what a text has in common with fields that contain a secret at an unknown place. For
// example, a field is "Bearer TOKEN", and a message quotes only the token. The zero value masks nothing.
type Parts struct {
	// fields has the texts with secrets, and public those that are printed anyway, each joined by line breaks.
	fields, public string
}

// PartsOf returns the parts of some fields, without those that also occur in public texts.
func PartsOf(fields, public []string) Parts {
	return Parts{fields: strings.Join(fields, "\n"), public: strings.Join(public, "\n")}
}

var (
	unspaced        = regexp.MustCompile(`\S+`)
	alphanumericRun = regexp.MustCompile(`[A-Za-z0-9]+`)
	// punctuated matches words that are joined by signs, as in the password a$3-x.
	punctuated = regexp.MustCompile(`[A-Za-z0-9]\S*[A-Za-z0-9]`)
)

// Redact masks in a text each word of the fields, and each run of [minPartLength] characters that they contain.
func (p Parts) Redact(text string) string {
	if p.fields == "" {
		return text
	}

	// Existing masks stay as they are, even if a field contains the word "sensitive".
	pieces := strings.Split(text, Redacted)
	for i, piece := range pieces {
		pieces[i] = unspaced.ReplaceAllStringFunc(piece, p.redactToken)
	}
	return strings.Join(pieces, Redacted)
}

// RedactLines is [Parts.Redact] for several texts.
func (p Parts) RedactLines(lines []string) []string {
	var masked []string
	for _, line := range lines {
		masked = append(masked, p.Redact(line))
	}
	return masked
}

// redactToken masks a text without white space, from its first secret word to its last one.
func (p Parts) redactToken(token string) string {
	// A long run counts anywhere in a field, so a secret is also found if it is cut or joined to another word.
	start := len(token)
	end := 0
	for at := 0; at+minPartLength <= len(token); at++ {
		if run := token[at : at+minPartLength]; strings.Contains(p.fields, run) && !strings.Contains(p.public, run) {
			start = min(start, at)
			end = at + minPartLength
		}
	}

	// A shorter text only counts if it is a whole word of a field: "read" is no part of "already".
	for _, at := range append(alphanumericRun.FindAllStringIndex(token, -1), punctuated.FindAllStringIndex(token, -1)...) {
		word := token[at[0]:at[1]]
		isDistinctive := len(word) >= minLength && !isCommon(word)
		if isDistinctive && hasWord(p.fields, word) && !hasWord(p.public, word) {
			start = min(start, at[0])
			end = max(end, at[1])
		}
	}
	if end == 0 {
		return token // Nothing of it is secret.
	}

	// Widen the mask to whole words.
	for start > 0 && isInWord(token[start]) && isInWord(token[start-1]) {
		start--
	}
	for end < len(token) && isInWord(token[end-1]) && isInWord(token[end]) {
		end++
	}
	return token[:start] + Redacted + token[end:]
}

// isInWord includes the bytes of characters beyond ASCII, so that a mask never splits one.
func isInWord(c byte) bool { return isAlphanumeric(c) || c >= utf8.RuneSelf }

// hasWord reports whether a word occurs in a text with no letter or digit beside it.
func hasWord(text, word string) bool {
	for at := 0; ; at++ {
		next := strings.Index(text[at:], word)
		if next < 0 {
			return false
		}

		at += next
		end := at + len(word)
		beginsWord := at == 0 || !isAlphanumeric(text[at-1])
		endsWord := end == len(text) || !isAlphanumeric(text[end])
		if beginsWord && endsWord {
			return true
		}
	}
}
