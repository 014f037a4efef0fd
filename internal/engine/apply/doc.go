// Package apply carries out a plan with [Run], and deletes a component with [Delete]. Both loop over
// a list of steps, and leave the work to the packages below:
//
//	schedule  the steps and their order
//	write     the write of one object
//	wait      the wait until objects are ready
//	prune     the deletion of objects
//	ledger    the content of the record
//	restore   the backup and the rollback of an update
//	retry     the deadline
//
// The record always matches the cluster. So an operation that fails or is interrupted can be repeated,
// and continues where it stopped.
//
// Waves, Helm hooks, exports and the prune are all steps. Progress leaves the engine as the events of package
// progress.
//
// # Exported values
//
// Like all live values, exported values reach a plan through the refresh. An apply that creates their objects
// plans twice (exports.go). It first plans the waves before the first object that uses a value, and later the
// rest with the values that it has read. So a killed apply continues like any other, and no object is written
// with a placeholder.
//
// # Map
//
// Begin with apply.go for an apply, and with deletion.go for a deletion.
//
//   - Who carries out the steps of a wave? rollout.go, hooks.go, namespaces.go, discovery.go.
//   - May the takeover of a Helm release begin, and how does it end? try_takeover.go, helm_release.go.
//   - What returns after a hook has stopped or deleted it? after_hooks.go, restore/stopped.go.
//   - Which work of a hook stays, and is no drift? hook_work.go, replaced_crds.go, edits.go.
//   - When does a workload get its replicas if its autoscaler is removed? autoscalers.go.
//   - What does the prune postpone, delete in addition, or part from its owner? needed.go, unwanted.go, owners.go.
//   - What does the prune need to label what stays? left.go.
//   - How does an apply end? finish.go, result.go, not_ready.go, grant.go.
//   - What else does a deletion do? delete_hooks.go, deletion_data.go, deletion_passwords.go.
package apply
