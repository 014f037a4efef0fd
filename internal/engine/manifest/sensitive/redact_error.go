package sensitive

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// redactError removes secret values from the messages of an error. Templates, schemas and parsers quote
// invalid values, completely or in part. So the source is rendered again with placeholders: the
// parts of a message that differ then derive from secret values. In addition, the values themselves
// are removed.
func (r *Renderer) redactError(ctx context.Context, in spec.Input, err error, seen *lookedUp) error {
	if err == nil {
		return nil
	}
	secrets := redact.New(in.Secrets.Sensitive, in.Secrets.Decrypted)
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
	others := r.otherMessages(ctx, in, seen)
	for i, problem := range problems {
		message := object.MessageOf(problem)
		if len(others) > 0 {
			message = common(message, closestTo(message, others))
		}
		problems[i] = object.WithMessage(problem, secrets.Clean(message))
	}
	return errors.Join(problems...)
}

// otherMessages returns the messages of a rendering with placeholders. There are none if nothing is
// secret, or if the rendering with placeholders succeeds.
func (r *Renderer) otherMessages(ctx context.Context, in spec.Input, seen *lookedUp) []string {
	if len(in.Secrets.Alternatives) == 0 && len(seen.secrets()) == 0 {
		return nil
	}
	other := in
	other.Secrets.Alternatives = nil
	other.ForComparison = true
	if len(in.Secrets.Alternatives) > 0 {
		other.Values = in.Secrets.Alternatives[0].Values
		other.Secrets.Variant = spec.WithoutSecrets
	}
	other.Lookup = seen.hidden(nil)
	_, err := r.plain.Render(ctx, other)
	var messages []string
	for _, problem := range object.Problems(err) {
		messages = append(messages, object.MessageOf(problem))
	}
	return messages
}

// token matches a word of a message, or a separator.
var token = regexp.MustCompile("[^\\s\"'`,;()\\[\\]{}]+|[\\s\"'`,;()\\[\\]{}]")

// closestTo returns the message with the longest common beginning and end.
func closestTo(message string, others []string) string {
	words := token.FindAllString(message, -1)
	best := ""
	most := -1
	for _, other := range others {
		first, last := sameEnds(words, token.FindAllString(other, -1))
		if first+last > most {
			best = other
			most = first + last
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
	words := token.FindAllString(message, -1)
	others := token.FindAllString(other, -1)
	first, last := sameEnds(words, others)
	mostlyDiffers := 2*(first+last) < len(words)
	if mostlyDiffers && !sameForm(message, other) {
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
