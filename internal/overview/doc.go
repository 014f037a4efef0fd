// Package overview says what matters most about a change of a component: its counts and versions, the
// objects that leave, downtime, images, permissions, volumes, CRDs and hooks. It is the text of the attribute
// "what_changes", and the report shows it, too.
//
// [Of] is a pure function of a [Change]. It prints values only as [diff.Privacy] allows.
//
// # What a plan knows
//
// The overview depends on configuration, state and private state, and on which new objects are adopted. So it
// says "created if missing" for a namespace that the component begins to use, but does not contain. It leaves
// out "default" and the other namespaces of every cluster, and those in which it adopts a built-in object.
//
// It describes a new object with generated values by its other fields. "component-report" cannot, because
// "objects" does not contain such an object yet.
package overview
