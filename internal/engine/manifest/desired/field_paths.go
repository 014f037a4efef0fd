package desired

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// chooseFields notes which fields of an object are left to others, and which are sensitive.
func chooseFields(s *session.Access, c component.Component, want *component.Want) {
	want.Ignored = slices.Concat(c.IgnoreFields.Of(want.Key), s.IgnoredMetadata(want.Object))
	for _, pattern := range append(c.SensitiveFields.Of(want.Key), postbuild.SecretHashPointer(s.Options.AnnotationPrefix)) {
		for _, pointer := range object.Expand(want.Object.Object, pattern) {
			if want.Secrets == nil {
				want.Secrets = map[string]bool{}
			}
			want.Secrets[pointer] = false
			value, _ := object.ValueAt(want.Object.Object, pointer)
			s.Secrets.Add(value)
		}
	}
}

// fieldNotes returns notes about patterns that match no object, because most of them are misspelt.
func fieldNotes(c component.Component, wants []*component.Want) []string {
	var notes []string
	for _, attribute := range []struct {
		name     string
		patterns iter.Seq[string]
	}{{"ignore_fields", maps.Keys(c.IgnoreFields)}, {"sensitive_fields", maps.Keys(c.SensitiveFields)}, {"ready_when", maps.Keys(c.ReadyWhen)},
		{"failed_when", maps.Keys(c.FailedWhen)}} {
		for _, pattern := range unused(attribute.patterns, wants) {
			notes = append(notes, fmt.Sprintf("%s: no object matches %q", attribute.name, pattern))
		}
	}
	return notes
}

// unused returns the patterns that match no object.
func unused(patterns iter.Seq[string], wants []*component.Want) []string {
	var unused []string
	for _, pattern := range slices.Sorted(patterns) {
		if !slices.ContainsFunc(wants, func(want *component.Want) bool { return component.MatchesID(pattern, want.Key) }) {
			unused = append(unused, pattern)
		}
	}
	return unused
}
