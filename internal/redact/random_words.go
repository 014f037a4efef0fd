package redact

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// longRun matches base64 or a path, such as that of a webhook, in its only group. Certificates and the digests of
	// images look random, too, but are public. So they match first, and outside the group.
	longRun  = regexp.MustCompile(pemCertificate.String() + `|sha256:[0-9a-f]{64}|([\w+/-]{20,})`)
	longWord = regexp.MustCompile(`[A-Za-z0-9]{20,}`)
)

// randomWordSpans finds the secrets of a file whose keys no list has, such as slack_api_url. A text of one
// line has none, because it is often a checksum or an image.
func randomWordSpans(text string) (spans []span) {
	if !strings.Contains(strings.TrimSpace(text), "\n") {
		return nil
	}

	for _, at := range longRun.FindAllStringSubmatchIndex(text, -1) {
		isPublic := at[2] < 0
		if !isPublic && slices.ContainsFunc(longWord.FindAllString(text[at[2]:at[3]], -1), looksRandom) {
			spans = append(spans, span{at[2], at[3]})
		}
	}
	return spans
}
