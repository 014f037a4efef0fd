package redact

import (
	"regexp"
	"strings"
)

// withoutUndeclared hides the secrets that a message or a log gives away by their form, such as the password of a URL.
// It does not search by key, which would hide a word of "failed to get token: connection refused".
func withoutUndeclared(message string) string {
	var spans []span
	for _, form := range keylessForms {
		for _, at := range form.spansIn(message) {
			found := message[at.start:at.end]
			// "Your authorization token has expired" looks like an Authorization header, but "has" is no token.
			isProse := form.hint == authorizationHint && !looksRandom(found)
			// A match with several lines is left to WithoutKeyLines, which looks at each line. Between the
			// last lines of two private keys, a message can have the error of another pod.
			if !isProse && !strings.Contains(found, "\n") {
				spans = append(spans, at)
			}
		}
	}

	message = replaceSpans(message, spans, func(string) string { return Redacted })
	return withoutAnchorNames(WithoutKeyLines(message))
}

var unknownAnchor = regexp.MustCompile(`unknown anchor '[^'\s]*(' referenced)?`)

// withoutAnchorNames rewords the error of a YAML parser about an unquoted secret that begins with a star. The parser
// quotes only a part of that value, so no search would find it.
func withoutAnchorNames(message string) string {
	return unknownAnchor.ReplaceAllLiteralString(message,
		"a value begins with *, but names no anchor. If it is a text, quote it")
}

var (
	keyHeader = regexp.MustCompile(`-----BEGIN[A-Z ]* PRIVATE KEY( BLOCK)?-----\s*$`)
	// endOfKey matches a text that begins with the last line of a key.
	endOfKey = regexp.MustCompile(`^.*\n.*-----END[A-Z ]* PRIVATE KEY`)
	// keyLine matches base64 at the end of a line. A logger can put a time before it.
	keyLine = regexp.MustCompile(`(?:^|\s)([A-Za-z0-9+/]+={0,2})\s*$`)
)

// KeyLines hides private keys in a log that is read line by line, and that can begin within a key.
type KeyLines struct{ withinKey bool }

// Mask takes the next line of the log, and returns it with the data of a private key masked.
func (k *KeyLines) Mask(line string) string {
	const fullLine = 64 // PEM wraps base64 at this length.
	if at := keyLine.FindStringSubmatchIndex(line); at != nil {
		data := line[at[2]:at[3]]
		// An ordinary word, as in "out of memory", ends a key that was cut off. Without a header before it, only
		// a full line that mixes both cases and digits counts as a key.
		continuesKey := k.withinKey && !isWords(data)
		if continuesKey || (len(data) >= fullLine && isScrambled(data)) {
			k.withinKey = true
			return line[:at[2]] + Redacted + line[at[3]:]
		}
	}

	k.withinKey = keyHeader.MatchString(line)
	return line
}

// WithoutKeyLines hides the lines of private keys. It also does if a text has only one end of a key, as the last
// lines of a log can.
func WithoutKeyLines(text string) string {
	if !strings.Contains(text, "PRIVATE KEY") {
		return text
	}

	// The text can begin with the last line of a key, which may be too short for Mask to recognise. If the second line
	// is the END line, Mask is told that it begins within a key.
	keys := KeyLines{withinKey: endOfKey.MatchString(text)}
	var masked strings.Builder
	for line := range strings.Lines(text) {
		masked.WriteString(keys.Mask(line))
	}
	return masked.String()
}
