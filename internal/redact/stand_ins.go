package redact

import (
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
)

// standInStart begins what a stored text has in the place of a password. Private state contains it, so never change it.
const standInStart = "Masked0"

var standIn = regexp.MustCompile(`(` + standInStart + `[0-9a-f]{24})`)

// WithStandIns returns a text that may be stored. Each of its [Passwords], and all that a redactor finds, has become a keyed
// hash. Such a stand-in counts as a password, so it is never printed, but its line differs if the password has changed.
//
// The result is empty if the text has a password, and there is no key.
func WithStandIns(text string, key []byte, known ...*Redactor) string {
	spans := append(passwordSpans(text), repeatsOf(text, Passwords(text))...)
	for _, secrets := range known {
		spans = append(spans, secrets.spansIn(text)...)
	}

	// A stored text passes again with each refresh.
	spans = slices.DeleteFunc(mergeSpans(spans), func(at span) bool {
		return len(standIn.FindString(text[at.start:at.end])) == at.end-at.start
	})
	if len(spans) > 0 && len(key) == 0 {
		return ""
	}

	return replaceSpans(text, spans, func(password string) string {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(password))
		return fmt.Sprintf("%s%.12x", standInStart, mac.Sum(nil))
	})
}
