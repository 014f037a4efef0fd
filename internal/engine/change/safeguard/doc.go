// Package safeguard decides about everything that the deletion of a type or a Namespace would take along.
// Begin with [Safeguard]. survey.go reads the objects, and [rule.judge] decides for plans and applies alike.
package safeguard

// ReasonBlocked is the reason of the event about a refused deletion.
const ReasonBlocked = "Blocked"
