// Package notice finds what a plan has to say beyond the difference of the manifests. Each file has the topics of
// one subject, with their wording and the code that finds them. [Warnings] turns all notices of a topic into one
// warning. A notice never refuses a plan: only package check does.
//
// # Map
//
// Begin with notice.go. findings.go has what the files look at, and warnings.go the order in which the warnings are printed.
//
//   - What is deleted, and what stays? removals.go, losses.go, keep_data.go, taken_along.go, orphaned_crds.go,
//     deleted_owners.go, left.go.
//   - What is adopted or taken over? adoption.go, helm_takeover.go, helm_rollouts.go, resumption.go.
//   - Can Flux or Argo CD still delete an object? former_tools.go.
//   - When does an annotation of Helm, Argo CD or Flux matter? gitops.go, gitops_order.go.
//   - What happens to the fields of others? edits*.go, fields_reset.go, added_by_hand.go, foreign_keys.go.
//   - Where does the API server store something else? server_changes.go, values_replaced.go, staying.go.
//   - What happens to pods and traffic? pods.go, restarts.go, recreated.go, dropped_pods.go, load_balancers.go.
//   - What happens to CRDs? stored_objects.go, downgrade.go, types.go, ownerless.go.
//   - What has the rendering found? rendering.go, unused_values.go, lookups.go, influence.go,
//     render_at_apply.go, stale_times.go.
//   - What may stop the apply? rights.go, denied.go, readiness.go.
//   - What cannot be rolled back? lost_record.go.
package notice
