package redact

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Quotes removes inputs from what templates, servers and containers say. Such a message has words that no source has,
// so the rule of [Censor] does not fit, and this is a search. It is safe for concurrent use, and the zero value knows
// no input.
type Quotes struct {
	mu sync.Mutex
	// unread and unpublished return what is only needed once there is a message.
	unread      []func() []Input
	unpublished []func() []string
	inputs      finder
	// public has the texts that plans print anyway, one on each line.
	public strings.Builder
}

// Add notes the inputs of a component. Each is one value, and no [Document].
func (q *Quotes) Add(inputs func() []Input) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.unread = append(q.unread, inputs)
}

// Publish notes texts that plans print anyway, such as images. Messages show the inputs among them.
func (q *Quotes) Publish(texts func() []string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.unpublished = append(q.unpublished, texts)
}

// Replace returns a message that says where its inputs come from, as in "the licence (from values.licence) has expired".
func (q *Quotes) Replace(message string) string {
	if len(message) < minLength {
		return message
	}

	q.mu.Lock()
	defer q.mu.Unlock()
	q.prepare()

	var out strings.Builder
	written := 0
	// A message can pass twice, and the name of one input can be the text of another.
	references := namedGap.FindAllStringIndex(message, -1)
	for _, found := range q.inputs.find(message) {
		overlaps := func(at []int) bool { return at[0] < found.end && found.start < at[1] }
		if !slices.ContainsFunc(references, overlaps) && !q.mayStay(message[found.start:found.end]) {
			out.WriteString(message[written:found.start] + Gap{Origins: []Origin{found.origin}}.String())
			written = found.end
		}
	}
	return q.withoutRandomRuns(out.String() + message[written:])
}

// withoutRandomRuns hides what looks like a token, unless plans print it. A template can have made it of any input.
func (q *Quotes) withoutRandomRuns(message string) string {
	if len(q.inputs.inputs) == 0 {
		return message
	}

	return tokenRun.ReplaceAllStringFunc(message, func(run string) string {
		isName := readsLikeName(run) && isWords(digitRun.ReplaceAllString(run, "")) // such as s3ForcePathStyle
		if strings.ContainsAny(run, ":(") || isName || !looksRandom(run) || q.mayStay(run) {
			return run
		}
		return HiddenText
	})
}

var (
	// tokenRun is longer than the hash in a pod's name and the parts of a UID. It includes the escapes of a URL.
	// The digest of an image and the name of an input match first, so that they stay.
	tokenRun    = regexp.MustCompile(`@sha256:[0-9a-f]{64}|` + namedGap.String() + `|(?:[A-Za-z0-9]|%[0-9A-F]{2}){13,}`)
	digitRun    = regexp.MustCompile(`\d+`)
	namedGap    = regexp.MustCompile(`\(from (values|set|post_build|source)[^()]*\)`)
	shortNumber = regexp.MustCompile(`^\d{1,5}$`)
)

// mayStay reports whether a message shows an input. Any sentence can have a single word, a version or a short number.
func (q *Quotes) mayStay(text string) bool {
	// A line of an inline template can be a mere key, such as "template:".
	if isLoneWord(strings.TrimSuffix(strings.TrimPrefix(text, "- "), ":")) || versionOrQuantity.MatchString(text) || shortNumber.MatchString(text) {
		return true
	}

	for _, texts := range q.unpublished {
		q.public.WriteString(strings.Join(texts(), "\n") + "\n")
	}
	q.unpublished = nil
	return hasWord(q.public.String(), text)
}

func (q *Quotes) prepare() {
	if q.inputs.inputs == nil {
		q.inputs = newFinder()
	}

	for _, read := range q.unread {
		for _, input := range read() {
			if input.Kind != Value || len(input.Text) < minLength {
				continue
			}
			q.inputs.add(&input, input.Text)

			// Go and JSON escape what they quote, and Secrets have base64. Of a value that is split or cut, the
			// random words remain.
			q.inputs.add(&input, quoted(input.Text))
			if strings.ContainsAny(input.Text, "<>&") {
				q.inputs.add(&input, jsonEscaped(input.Text, true))
			}
			q.inputs.add(&input, base64.StdEncoding.EncodeToString([]byte(input.Text)))
			for at := range wordsIn(input.Text) {
				if word := input.Text[at.start:at.end]; len(word) >= minPartLength && !readsLikeName(word) {
					q.inputs.add(&input, word)
				}
			}
		}
	}
	q.unread = nil
}
