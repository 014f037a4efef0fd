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
func (r *Renderer) redactError(ctx context.Context, in spec.Input, err error, lookups *lookupCache) error {
	if err == nil {
		return nil
	}

	// Looked-up and generated values are added as choices, because they can be plain words, such as a user name.
	secrets := redact.New(in.Secrets.Sensitive, in.Secrets.Decrypted)
	for _, text := range lookups.secrets() {
		secrets.AddChoices(text)
	}
	for _, value := range in.Generated {
		var content any
		if json.Unmarshal(value.Value, &content) == nil {
			secrets.AddChoices(content)
		}
	}

	problems := object.Problems(err)
	others := r.messagesWithPlaceholders(ctx, in, lookups)
	for i, problem := range problems {
		message := object.MessageOf(problem)
		if len(others) > 0 {
			// The source fails with placeholders, too, so the two messages can be compared.
			message = maskDifferences(message, closestTo(message, others))
		}
		problems[i] = object.WithMessage(problem, secrets.Clean(message))
	}
	return errors.Join(problems...)
}

// messagesWithPlaceholders returns the messages of a rendering with placeholders. There are none if nothing is
// secret, or if the rendering with placeholders succeeds. in.Secrets.Alternatives are the values with placeholders
// instead of secrets, and only exist if some values are secret.
func (r *Renderer) messagesWithPlaceholders(ctx context.Context, in spec.Input, lookups *lookupCache) []string {
	if len(in.Secrets.Alternatives) == 0 && len(lookups.secrets()) == 0 {
		return nil
	}

	other := in
	other.Secrets.Alternatives = nil
	other.ForComparison = true
	if len(in.Secrets.Alternatives) > 0 {
		// The first alternative has placeholders for all secret values.
		other.Values = in.Secrets.Alternatives[0].Values
		other.Secrets.Variant = spec.WithoutSecrets
	}
	other.Lookup = lookups.withPlaceholders(nil)

	_, err := r.plain.Render(ctx, other)
	var messages []string
	for _, problem := range object.Problems(err) {
		messages = append(messages, object.MessageOf(problem))
	}
	return messages
}

// token matches a word of a message, or a separator.
var token = regexp.MustCompile("[^\\s\"'`,;()\\[\\]{}]+|[\\s\"'`,;()\\[\\]{}]")

// closestTo returns the message among others that begins and ends with the most words of message. That is
// most likely about the same problem.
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

// maskDifferences replaces the parts of a message that differ from other, a message about the same problem
// with other values, by [redact.Redacted]. It does not change the message if other is about a
// different problem.
func maskDifferences(message, other string) string {
	words := token.FindAllString(message, -1)
	others := token.FindAllString(other, -1)
	first, last := sameEnds(words, others)
	// Less than half of the message is the same. It can still be the same problem if the message is
	// little more than the value, as with {{ fail .Values.password }}. Its words then have the same lengths.
	mostlyDiffers := 2*(first+last) < len(words)
	if mostlyDiffers && !sameWordLengths(message, other) {
		return message
	}

	hidden := slices.Clone(words)
	if len(words) == len(others) {
		// The words correspond to each other, so those between two secrets can stay.
		for i := range words {
			if words[i] != others[i] {
				hidden[i] = redact.Redacted
			}
		}
		return scatteredMasks.ReplaceAllLiteralString(strings.Join(hidden, ""), redact.Redacted)
	}

	// The words cannot be paired, so everything between the common beginning and end is masked.
	return strings.Join(words[:first], "") + redact.Redacted + strings.Join(words[len(words)-last:], "")
}

// scatteredMasks matches three or more masks with only punctuation or spaces between them. They remain of a value
// that was printed character by character, and would reveal its length.
var scatteredMasks = regexp.MustCompile(`\(sensitive\)(?:[^\pL\pN(]{1,5}\(sensitive\)){2,}`)

// sameWordLengths reports whether the words of two messages have the same lengths, like those of a value
// and its placeholder.
func sameWordLengths(message, other string) bool {
	return slices.EqualFunc(strings.Fields(message), strings.Fields(other), func(a, b string) bool {
		return utf8.RuneCountInString(a) == utf8.RuneCountInString(b)
	})
}
