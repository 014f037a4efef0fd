// Package overview says what matters most about a change of a component: its versions, the objects
// that leave, images, permissions, CRDs and hooks. The attribute "details" and the report both begin
// with it.
//
// [Of] is a pure function of a [Change]. It prints values only as [diff.Privacy] allows.
package overview
