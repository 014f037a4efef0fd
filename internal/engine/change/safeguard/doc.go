// Package safeguard decides about everything that the deletion of a type or a Namespace would take along.
// Begin with [Safeguard]. survey.go reads the objects, and [rule.judge] decides for plans and applies alike.
//
// Deleting a Namespace, a CRD or an APIService cascades to other objects, so these are called cascade roots.
// The objects that a root would take along are its occupants. Those of a type are also called its instances.
// rule.go says what a root may take along, and terminating.go whether a refusal waits for finalizers.
//
// A root that stays keeps its safeguard. kept_roots.go says what its occupants depend on, and dependents.go which of
// them refuse a run. disposable.go is about a Namespace with the delete policy delete, which takes along what
// components have left in it. The refresh finds its PVCs, in live/refresh/disposable.go.
//
// # When the checks run
//
// An apply checks before its first deletion. The last check follows right before the deletion of each root.
//
// If a deleted object has a controller's finalizer, what only controllers have written blocks a Namespace
// only at the last check. A PVC always blocks at once.
//
// A check that would refuse first waits for the terminating custom resources among the objects that it has read.
//
// A controller's copy of ownership labels protects nothing.
//
// To name an object, the plan of a deletion needs permission to list it. It gives each list 10 seconds.
package safeguard

// ReasonBlocked is the reason of the event about a refused deletion.
const ReasonBlocked = "Blocked"
