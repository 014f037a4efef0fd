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
//
// # Map
//
// Begin with outgoing.go, which builds the object, and merge.go, which sends it.
//
//   - Which other requests exist? create.go, dry_run.go, patch.go.
//   - Which fields of other managers are taken over? takeover.go, former_tools.go, fields_to_remove.go,
//     foreign_keys.go.
//   - Which fields does a merge leave behind? leftovers.go, alternatives.go, staying.go. live/drift/filled.go
//     knows those that the cluster fills in.
//   - Which fields leave an object that has lost its field managers? untracked.go.
//   - Which entries of controllers does an update keep? additions.go.
//   - What keeps an adoption from undoing an earlier restart? config_change.go.
//   - Which list items are sent once, and where does a planned pointer then lead? repeats.go,
//     jsonvalue/repeats.go.
//   - Which type does the value of a variable get? variables.go.
//   - How are ownership labels and stopped workloads written? owner_labels.go, stopped.go.
//   - How is a StatefulSet recreated, and how do its PVCs grow? stateful_set.go, successor.go, resized_pvcs.go.
//   - What does a refusal mean? errors.go, immutable.go, mistakes.go, advice.go, pruned_later.go.
package send
