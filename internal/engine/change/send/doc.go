// Package send makes the objects that are sent to the API server. Dry-runs and real writes share
// it, so a plan tries exactly what the apply does. It decides which fields are sent, which fields
// of other managers are taken over, and what a refusal means.
//
// # Fields that a merge leaves behind
//
// If dry runs show that a merge keeps a removed field or gives an invalid object, the provider first sends a
// PUT without the leftover fields. If the field still stays, and not as a default, the plan warns.
//
// If the object is still invalid, the PUT also omits the fields of a former alternative, but only those that
// dry runs refuse. These are maps that the manifest has dropped, and defaults and CA bundles beside a changed
// field.
//
// Entries of "managedFields" whose API version is no longer served get the version of the manifest first.
//
// If a removed field is shared with a former deployment tool, that tool's other fields stay, unless their
// list item leaves or their map becomes invalid.
package send
