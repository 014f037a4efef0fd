// Package follow shows the rollout of a component to somebody who does not apply it, and changes
// nothing. [Read] returns one [Snapshot], and [Watch] one after each change. Both need only the record
// and the objects, so they work on any machine.
//
// The kubectl plugin and the actions use it. It watches the record, the Lease and the objects, so an apply
// needs no channel to its observers.
package follow
