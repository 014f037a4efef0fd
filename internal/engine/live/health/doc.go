// Package health reads the current state of components, and says in one word how they are (rules-runs.md,
// "Health").
//
// Begin with [Read] and [ReadAll]. The health of a component is the first of the [Words] that its record or
// one of its objects has.
package health
