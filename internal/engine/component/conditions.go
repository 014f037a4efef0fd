package component

import (
	"fmt"
	"path"
)

// Conditions say when objects are ready, or have failed. Each key is a pattern for the ids of objects, as in
// [FieldPaths]. The values are expressions in CEL.
type Conditions map[string]string

// Of returns the condition for an object; empty if there is none. keys are the ways to write its ID, with and without
// the namespace. If several patterns match, all of their conditions must hold.
func (c Conditions) Of(keys ...string) string {
	return joinMatching(c, "&&", func(pattern string) bool { return MatchesID(pattern, keys...) })
}

// AnyOf is like [Conditions.Of], but one of the conditions is enough.
func (c Conditions) AnyOf(keys ...string) string {
	return joinMatching(c, "||", func(pattern string) bool { return MatchesID(pattern, keys...) })
}

// CheckCondition reports what is wrong with a pattern of ids or an expression.
func CheckCondition(pattern, expression string) error {
	// Match is only called to check the syntax of the pattern.
	if _, err := path.Match(pattern, ""); err != nil || pattern == "" {
		return fmt.Errorf("%q is not a pattern for object ids, such as Deployment.apps/*/web", pattern)
	}
	return checkExpression(expression)
}
