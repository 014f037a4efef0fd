// Package conformance tests the semantics of components with stories: what is applied, what others
// change in the cluster in the meantime, and which objects exist in the end. It contains only tests.
//
// The stories in the folder stories are our own. They give each rule an example, for readers who
// know component-operator but not Go. They run on a real API server.
//
// TestRecorded plays the stories in testdata, which were recorded with component-operator. The cluster
// must end up as it did there. All exceptions are in the table of differences.
//
// Each story runs in a namespace of its own. In its texts, NAMESPACE stands for the name of that
// namespace, and GROUP for an API group that only this story uses. "Kind/name" is an object in that
// namespace or without a namespace, and "Kind/namespace/name" is an object in another namespace.
//
// A story has a name, manifests of objects that exist before it begins, and steps:
//
//	do:             what happens, in words
//	others:         what somebody else does first
//	components:     what is applied, by component; attributes of earlier steps stay
//	delete:         components to delete
//	ready_timeout:  for this step, if the time must run out
//	meanwhile:      what somebody else does when the cluster reaches a given state
//	expect:         the outcome of each component, the objects, and the order
//
// All components of a step are handled at the same time, as Terraform does. A component that the
// expectation does not mention must become Ready or, if the step deletes it, no longer exist. After each
// successful apply, a second plan must have nothing to do, and a second apply must write nothing.
package conformance
