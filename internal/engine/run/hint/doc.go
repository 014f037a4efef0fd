// Package hint holds all that the provider learns from the machine, apart from caches. A hint lets
// an operation go on for which Terraform's protocol says too little. Without the hint, the operation
// fails before it changes anything, or does what the plan has shown.
//
// Begin with [Folder]. Its hints only count for the working directory, workspace and backend that left them.
//
// Five things need a hint:
//
//   - a replacement with "create_before_destroy",
//   - a move between provider aliases,
//   - a destroy with a broken configuration,
//   - a create that was killed after its last write,
//   - and a create that loses its cluster between its two plans. This hint also spares the second plan its
//     trial with unserved APIs.
//
// Caches only change the speed.
package hint
