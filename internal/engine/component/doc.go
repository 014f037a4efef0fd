// Package component defines what a user asks for: the [Component], the [Policies] that say how its
// objects are handled, and the annotations of objects that change them. [Want] is an object that the
// component should have, and [OwnerLabels] are the labels and annotations by which it is recognized in the
// cluster.
//
// The package only defines and reads these things. It neither renders nor applies anything.
//
// # Map
//
// Begin with component.go, then want.go.
//
//   - Which arguments of the resource change the objects, or run upgrade hooks? arguments.go.
//   - Where do files and values come from? source.go, inputs.go, assignment.go, patches.go.
//   - What are the names and defaults of policies? policies.go, annotations.go.
//   - Which annotations of other tools keep an object? delete_policy.go.
//   - How does an object name its owner? owner_labels.go has the ownership labels, and owner.go the owner ID.
//     owner_labels_former.go reads those of format 1.
//   - In which order are objects applied? waves.go numbers the waves, and hooks.go sorts the hooks.
//   - When is an object ready? conditions.go, readiness.go.
//   - Which fields are ignored, exported or patched? field_paths.go, exports.go, patch.go.
//   - What does a stop change? stop.go.
//   - What must a plan not print? privacy.go, ordinary_inputs.go, secret_fields.go.
//   - What does a rendering leave for later runs? generated.go, asked_apis.go, chart_info.go.
package component
