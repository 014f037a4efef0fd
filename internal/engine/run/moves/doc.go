// Package moves recognizes objects that move from one component to another in the same run. Such an
// object must be disowned by the first component, and never deleted.
//
// This is difficult because Terraform plans components in parallel and applies them in a later
// process, perhaps on another machine. The only information that reaches the update of a component
// from its plan is what its refresh has written to private state. There are three cases:
//
//   - The component that gains the object is planned before the other one is refreshed, as with
//     depends_on. The refresh notes who gains the object, and the update releases it.
//   - The component that loses the object is destroyed. Its deletion has the private state of its
//     plan, which waits briefly for the other plans.
//   - In any other order, the component that loses the object cannot know. The second of both plans
//     fails and names the missing depends_on.
//
// Begin with [Tracker].
package moves
