package redact

import (
	"regexp"
	"strings"
)

// withoutUndeclared hides the secrets that a message or a log gives away by their form, such as the password of a URL.
// It does not search by key, which would hide a word of "failed to get token: connection refused".
func withoutUndeclared(message string) string {
	var spans []span
	for _, form := range keyless {
		for _, at := range form.spansIn(message) {
			found := message[at.start:at.end]
			// A registry says: "Your authorization token has expired".
			isProse := form.hint == authorizationHint && !looksRandom(found)
			// Between the ends of two keys can be the error of another pod, so WithoutKeyLines looks at each line.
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
	return unknownAnchor.ReplaceAllLiteralString(message, "a value begins with *, but names no anchor. If it is a text, quote it")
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

// Mask returns the next line of the log.
func (k *KeyLines) Mask(line string) string {
	const fullLine = 64
	if at := keyLine.FindStringSubmatchIndex(line); at != nil {
		data := line[at[2]:at[3]]
		continuesKey := k.withinKey && !isWords(data)
		if continuesKey || (len(data) >= fullLine && isScrambled(data)) {
			k.withinKey = true
			return line[:at[2]] + Redacted + line[at[3]:]
		}
	}
	k.withinKey = keyHeader.MatchString(line)
	return line
}

// WithoutKeyLines hides the lines of private keys, also if a text has only one end of a key, as the last lines of a log do.
func WithoutKeyLines(text string) string {
	if !strings.Contains(text, "PRIVATE KEY") {
		return text
	}
	keys := KeyLines{withinKey: endOfKey.MatchString(text)}
	var masked strings.Builder
	for line := range strings.Lines(text) {
		masked.WriteString(keys.Mask(line))
	}
	return masked.String()
}
