// Package engine applies components to a cluster. It knows nothing about Terraform.
//
// [Engine] has one method for each operation, each in its own file: plan.go, plan_delete.go, apply.go, refresh.go,
// delete.go, import.go, and so on. They call the packages below this one, which are
// the stages of an operation (DESIGN.md, "Packages").
//
// The engine makes four promises:
//
//   - Plan changes nothing.
//   - Apply does what the plan says, or fails.
//   - The result of Apply is correct, even if Apply returns an error.
//   - A second Apply of the same input writes nothing.
//
// # Delete requests
//
// After a failed create, Terraform plans a replacement, whose delete request contains no configuration. It
// must not destroy objects with which the create can continue. So each resource instance has an ID in the
// record and in private state. Only an import or an apply sets it in private state, never a refresh.
//
//   - (a) Private state has an ID, and the record has another one. Nothing is deleted, and plan and apply say
//     so.
//   - (b) The record has the same ID, or is missing. The component is deleted.
//   - (c) Private state has only a planned create of the same component, which was never ready or is partly
//     deleted. The create continues.
//   - (d) With any other planned create, the component is deleted.
//   - (e) Private state has neither, but the state has objects or a record exists. Nothing is deleted, and
//     the request fails.
//
// delete.go applies these rules.
//
// # Imports
//
// The import of a Helm release takes the record if a takeover has written one.
//
// Without a record, an import searches all kinds for the ownership label, at least in the component's
// namespace. It fails if a kind that the user may list cannot be read.
//
// # Another cluster
//
// With "allow_cluster_change", a plan or a deletion that meets another cluster first refreshes the component
// there. It fails if the approved plan has refreshed it in the former cluster.
package engine
