// Package hint holds all that the provider learns from the machine, apart from caches. A hint lets
// an operation go on for which Terraform's protocol says too little. Without the hint, the operation
// fails before it changes anything, or does what the plan has shown.
//
// Begin with [Folder]. Its hints only count in the working directory and workspace that left them.
package hint
