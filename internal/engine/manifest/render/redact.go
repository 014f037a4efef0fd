package render

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// redactError removes secret values from the messages of an error. Templates, schemas and parsers quote
// invalid values, completely or in part. So the source is rendered again with placeholders: the
// parts of a message that differ then derive from secret values. In addition, the values themselves
// are removed.
func (in Input) redactError(ctx context.Context, err error, seen *lookedUp) error {
	if err == nil {
		return nil
	}
	secrets := redact.New(in.Sensitive, in.Decrypted)
	for _, text := range seen.secrets() {
		secrets.AddChoices(text)
	}
	for _, value := range in.Generated {
		var content any
		if json.Unmarshal(value.Value, &content) == nil {
			secrets.AddChoices(content)
		}
	}
	problems := object.Problems(err)
	others := in.otherMessages(ctx, seen)
	for i, problem := range problems {
		message := messageOf(problem)
		if len(others) > 0 {
			message = common(message, closestTo(message, others))
		}
		problems[i] = withMessage(problem, secrets.Clean(message))
	}
	return errors.Join(problems...)
}

// otherMessages returns the messages of a rendering with placeholders. There are none if nothing is
// secret, or if the rendering with placeholders succeeds.
func (in Input) otherMessages(ctx context.Context, seen *lookedUp) []string {
	if len(in.Alternatives) == 0 && len(seen.secrets()) == 0 {
		return nil
	}
	other := in
	other.Alternatives, other.once = nil, true
	if len(in.Alternatives) > 0 {
		other.Values, other.alternative = in.Alternatives[0].Values, 1
	}
	seen.hide(&other, nil)
	_, err := render(ctx, other)
	var messages []string
	for _, problem := range object.Problems(err) {
		messages = append(messages, messageOf(problem))
	}
	return messages
}

// messageOf returns the message of an error, without its object or file.
func messageOf(err error) string {
	var found *object.Error
	if errors.As(err, &found) {
		return found.Err.Error()
	}
	return err.Error()
}

func withMessage(err error, message string) error {
	if message == messageOf(err) {
		return err
	}
	var found *object.Error
	if errors.As(err, &found) {
		return &object.Error{ID: found.ID, Origin: found.Origin, Err: errors.New(message)}
	}
	return errors.New(message)
}

// token matches a word of a message, or a separator.
var token = regexp.MustCompile("[^\\s\"'`,;()\\[\\]{}]+|[\\s\"'`,;()\\[\\]{}]")

// closestTo returns the message with the longest common beginning and end.
func closestTo(message string, others []string) string {
	words := token.FindAllString(message, -1)
	best, most := "", -1
	for _, other := range others {
		first, last := sameEnds(words, token.FindAllString(other, -1))
		if first+last > most {
			best, most = other, first+last
		}
	}
	return best
}

// sameEnds returns the number of words that two messages have in common at the beginning and at the
// end.
func sameEnds(a, b []string) (first, last int) {
	n := min(len(a), len(b))
	for first < n && a[first] == b[first] {
		first++
	}
	for last < n-first && a[len(a)-1-last] == b[len(b)-1-last] {
		last++
	}
	return first, last
}

// common replaces the parts of a message that differ from other, a message about the same problem
// with other values, by [redact.Redacted]. It does not change the message if other is about a
// different problem.
func common(message, other string) string {
	words, others := token.FindAllString(message, -1), token.FindAllString(other, -1)
	first, last := sameEnds(words, others)
	if 2*(first+last) < len(words) && !sameForm(message, other) {
		return message
	}
	hidden := slices.Clone(words)
	if len(words) == len(others) {
		for i := range words {
			if words[i] != others[i] {
				hidden[i] = redact.Redacted
			}
		}
		return scattered.ReplaceAllLiteralString(strings.Join(hidden, ""), redact.Redacted)
	}
	return strings.Join(words[:first], "") + redact.Redacted + strings.Join(words[len(words)-last:], "")
}

// scattered matches the remaining single characters of a value.
var scattered = regexp.MustCompile(`\(sensitive\)(?:[^\pL\pN(]{1,5}\(sensitive\)){2,}`)

// sameForm reports whether the words of two messages have the same lengths, like those of a value
// and its placeholder.
func sameForm(message, other string) bool {
	return slices.EqualFunc(strings.Fields(message), strings.Fields(other), func(a, b string) bool {
		return utf8.RuneCountInString(a) == utf8.RuneCountInString(b)
	})
}

// longText matches a long quoted text in a message of a template engine. It is a whole template, or
// a whole value.
var longText = regexp.MustCompile(`"(?:[^"\\]|\\.){161,}"`)

// shorten cuts long quoted texts and long lines of a message.
func shorten(message string) string {
	message = longText.ReplaceAllStringFunc(message, func(text string) string {
		return strings.ToValidUTF8(text[:80], "") + `…"`
	})
	lines := strings.Split(message, "\n")
	for i, line := range lines {
		if len(line) > 1000 {
			lines[i] = strings.ToValidUTF8(line[:1000], "") + "…"
		}
	}
	if len(lines) > 40 {
		lines = append(lines[:40], "…")
	}
	return strings.Join(lines, "\n")
}
