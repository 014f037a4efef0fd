// Package restore undoes an update that has failed. A [Backup] stores the objects before the update,
// and a [Rollback] restores them.
//
// It restores the fields that the component owned, those that it owns now, and those that it took
// from other managers. Fields that others have changed since then stay the same.
//
// After a killed rollback, the next apply does what its plan shows. If it finished the rollback first, it would
// make changes that nobody has approved, and restart pods twice.
package restore
