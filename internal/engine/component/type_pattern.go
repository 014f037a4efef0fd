package component

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// TypePattern names types: "Kind.group", where the kind may be "*" and the
// group "*" or "*.suffix". A kind alone is one of the
// core group.
type TypePattern struct{ kind, group string }

// ParseTypePattern parses a pattern. ok is false if the text is not a valid one.
func ParseTypePattern(text string) (pattern TypePattern, ok bool) {
	kind, group, _ := strings.Cut(text, ".")
	suffix := strings.TrimPrefix(group, "*")

	// A wildcard must be the whole kind, the whole group, or the beginning of the group before a dot. So
	// "*.example.com" is a valid group, but "*example.com" and "a.*.com" are not.
	wildcardLacksDot := group != suffix && suffix != "" && !strings.HasPrefix(suffix, ".")
	invalidGroup := strings.Contains(suffix, "*") || wildcardLacksDot || strings.HasSuffix(text, ".")
	invalidKind := kind == "" || (kind != "*" && strings.ContainsAny(kind, "*/ "))
	if invalidKind || invalidGroup {
		return TypePattern{}, false
	}
	return TypePattern{kind: kind, group: group}, true
}

// ParseTypePatterns parses several patterns and ignores invalid ones.
func ParseTypePatterns(texts []string) []TypePattern {
	var patterns []TypePattern
	for _, text := range texts {
		if pattern, ok := ParseTypePattern(text); ok {
			patterns = append(patterns, pattern)
		}
	}
	return patterns
}

// MatchesAny reports whether one of the patterns matches a kind.
func MatchesAny(patterns []TypePattern, gk schema.GroupKind) bool {
	for _, pattern := range patterns {
		if pattern.Matches(gk) {
			return true
		}
	}
	return false
}

// Matches reports whether the pattern matches a kind.
func (p TypePattern) Matches(gk schema.GroupKind) bool {
	return p.MatchesGroup(gk.Group) && (p.kind == "*" || p.kind == gk.Kind)
}

// MatchesGroup reports whether the pattern can match kinds of an API group.
func (p TypePattern) MatchesGroup(group string) bool {
	suffix, wild := strings.CutPrefix(p.group, "*")
	return group == p.group || (wild && strings.HasSuffix(group, suffix))
}
