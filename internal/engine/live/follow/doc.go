// Package follow shows the rollout of a component to somebody who does not apply it, and changes
// nothing. [Read] returns one [Snapshot], and [Watch] one after each change. Both need only the record
// and the objects, so they work on any machine.
package follow
