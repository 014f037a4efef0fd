package desired

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// markIgnoredAndSensitive notes on an object which of its fields are left to others, and which are masked in plans.
// The latter are also redacted in messages from now on.
func markIgnoredAndSensitive(s *session.Access, c component.Component, want *component.Want) {
	want.Ignored = slices.Concat(c.IgnoreFields.Of(want.Key), s.IgnoredMetadata(want.Object))
	// ignore_fields may name a custom resource with or without its namespace. Key is one of these spellings, and
	// Aliases has the other. Earlier versions of the provider only recognised Key.
	ignoreNewly(want, c.IgnoreFields.Of(want.Aliases...)...)

	// The annotation that config_hash puts on pods derives from Secrets, so it is always masked.
	secretHash := object.SecretHashPointer(s.Options.AnnotationPrefix)
	for _, pattern := range append(c.SensitiveFields.Of(want.Spellings()...), secretHash) {
		for _, pointer := range jsonvalue.Expand(want.Object.Object, pattern) {
			want.Secrets.Add(pointer)
			value, _ := jsonvalue.ValueAt(want.Object.Object, pointer)
			s.Secrets.Add(value)
		}
	}
}

// ignoreNewly leaves fields to others that earlier versions of the provider have managed. NewlyIgnored lists them,
// so that the digests which those versions have stored can still be recognised.
func ignoreNewly(want *component.Want, patterns ...string) {
	for _, pattern := range patterns {
		if !slices.Contains(want.Ignored, pattern) {
			// Clip makes append copy the list, which other copies of the object share.
			want.Ignored = append(slices.Clip(want.Ignored), pattern)
			want.NewlyIgnored = append(slices.Clip(want.NewlyIgnored), pattern)
		}
	}
}

// fieldNotes returns notes about patterns that match no object, because most of them are misspelt.
func fieldNotes(c component.Component, wants []*component.Want) []string {
	var notes []string
	for _, attribute := range []struct {
		name     string
		patterns iter.Seq[string]
	}{
		{"ignore_fields", maps.Keys(c.IgnoreFields)},
		{"sensitive_fields", maps.Keys(c.SensitiveFields)},
		{"ready_when", maps.Keys(c.ReadyWhen)},
		{"failed_when", maps.Keys(c.FailedWhen)},
		{"regenerate", maps.Keys(c.Regenerate)},
	} {
		for _, pattern := range unused(attribute.patterns, wants) {
			notes = append(notes,
				fmt.Sprintf("%s: no object matches %q%s", attribute.name, pattern, keysOfKind(pattern, wants)))
		}
	}
	return notes
}

// unused returns the patterns that match no object.
func unused(patterns iter.Seq[string], wants []*component.Want) []string {
	var unused []string
	for _, pattern := range slices.Sorted(patterns) {
		matches := func(want *component.Want) bool { return component.MatchesID(pattern, want.Spellings()...) }
		if !slices.ContainsFunc(wants, matches) {
			unused = append(unused, pattern)
		}
	}
	return unused
}

// keysOfKind returns a remark in parentheses with the objects of the kind that a pattern or an id names;
// empty if there are none. It disregards the API group and the case, which are often the mistake.
func keysOfKind(pattern string, wants []*component.Want) string {
	// A pattern looks like Deployment.apps/shop/web.
	kind, _, _ := strings.Cut(pattern, "/")
	kind, _, _ = strings.Cut(kind, ".")

	var keys []string
	for _, want := range wants {
		if strings.EqualFold(kind, want.ID.Kind) {
			keys = append(keys, want.Key)
		}
	}
	if len(keys) == 0 {
		return ""
	}
	return " (objects of this kind: " + phrase.SortedList(keys) + ")"
}
