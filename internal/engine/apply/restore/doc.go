// Package restore undoes an update that has failed. A [Backup] stores the objects before the update,
// and a [Rollback] restores them.
//
// It restores the fields that the component owned, those that it owns now, and those that it took
// from other managers. Fields that others have changed since then stay the same.
//
// After a killed rollback, the next apply does what its plan shows. If it finished the rollback first, it would
// make changes that nobody has approved, and restart pods twice.
//
// # Steps
//
// A rollback takes these steps, and then deletes the backup:
//
//  1. Delete new webhook configurations.
//  2. Restore the former objects in the order of an apply, without waiting between waves.
//  3. Delete the other new objects.
//  4. Retry the objects that the API server has refused.
//  5. Wait for the restored objects, for at most "ready_timeout".
//  6. Restore the record, but keep new generated values.
//
// A custom resource is restored with one write if possible. Before a second one, an operator that reports
// "status.observedGeneration" gets 2 seconds to write its status.
package restore
