// Package health reads the current state of components, and says in one word how they are (restoring.md).
//
// Begin with [Read] and [ReadAll]. The health of a component is the first of the [Words] that its record or
// one of its objects has.
package health
