// Package overview says what matters most about a change of a component: its counts and versions, the
// objects that leave, images, permissions, volumes, CRDs and hooks. It is the text of the attribute
// "what_changes", and the report shows it, too.
//
// [Of] is a pure function of a [Change]. It prints values only as [diff.Privacy] allows.
package overview
