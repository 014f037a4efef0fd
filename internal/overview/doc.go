// Package overview says what matters most about a change of a component: its counts and versions, the
// objects that leave, downtime, images, permissions, volumes, CRDs and hooks. It is the text of the attribute
// "what_changes", and the report shows it, too.
//
// [Of] is a pure function of a [Change]. It prints values only as [diff.Privacy] allows.
//
// # What a plan knows
//
// The overview depends on configuration, state and private state, and on which new objects are adopted. So it
// says "created if missing" for a namespace that the component begins to use, but does not contain. It leaves
// out "default" and the other namespaces of every cluster, and those in which it adopts a built-in object.
//
// It describes a new object with generated values by its other fields.
//
// # Map
//
// Begin with change.go, which is the input, and overview.go, which assembles the lines.
//
//   - How are "changes" and "details" spelled? entry.go, actions.go, details.go, repeats.go.
//   - Which objects leave, and in which order do the others change? deletions.go, order.go.
//   - Which manual edits are lost? removed_edits.go.
//   - Which fields change? changed_objects.go, changed_fields.go, field_line.go, labels.go.
//   - Which images change? images.go, image_lines.go, mentioned_images.go.
//   - Which workloads have downtime? downtime.go, plan/preview/unmasked.go, diff/pod_identity.go.
//   - Which workloads restart, and which keep their former settings? restarts.go, readers.go.
//   - How are permissions compared? permissions.go, rules.go.
//   - Which access to their nodes do pods gain? privileges.go.
//   - Which hooks of a destroy change? delete_hooks.go.
//   - What becomes reachable, and what happens to storage and CRDs? exposure.go, volumes.go, schemas.go,
//     types.go.
//   - What most needs a look? concerns.go. The report sorts by it in report/components.go, and quotes it in
//     report/markdown.go and report/text.go.
//   - What does the report get from the provider? facts.go, fields.go.
package overview
