// Package check compares a preview with the cluster, and never changes the cluster. For each object,
// [Checker.Run]
//
//   - finds out whether it exists and who owns it (owners.go),
//   - decides what to do (package decide),
//   - lets the API server try that (dry_run.go),
//   - and collects what the difference of the manifests does not show (package notice).
//
// Reading and deciding are not separate stages, because the dry run of a create is what finds an existing
// object.
//
// # Problems that the run may solve
//
// The plan does not warn if it knows that the run solves the problem:
//
//   - A rejection concerns an object which the apply writes first.
//   - The component changes a CRD, and the new one accepts the custom resource.
//   - A component that is planned earlier installs a CRD that accepts the custom resource.
//
// If a rejection concerns an object that another component changes, the apply repeats the dry run for up to
// 45 seconds before it changes anything.
//
// A lower wave may resolve a denial by admission, but the waves of hooks and "crds/" do not count. A
// recreation repeats the dry run before it deletes the object.
//
// Without permission to write the record, a changed component gets one warning, instead of one for each
// permission. Without a dry run, a refresh shows the fields that others have changed or removed as drift.
//
// # Existing objects
//
// If the API server carries out no dry run, the plan reads the object and compares it. If that fails too, the
// plan says that it cannot tell whether the object exists.
//
// An adoption is known after apply if the plan cannot look for the object, if it is being deleted, or if it
// belongs to the replaced component.
//
// While a field manager of Helm still manages the annotation "meta.helm.sh/release-name" of an adopted
// object, the next plan completes the takeover.
//
// # CRDs that are held back
//
// Differing "bundle-version" annotations, with any prefix, say whether the live CRD is newer than its
// manifest. Otherwise, it must have more fields or versions, lack none, and accept the component's objects.
//
// # Map
//
// Begin with check.go. checks.go lists the checks that only warn, and says when each runs.
//
//   - What happens to one object? live.go, object.go, situation.go, patch.go, unchanged.go.
//   - May the component have it? owners.go, shared.go, helm_release.go, moves.go.
//   - Does an adoption lose values? overwrites.go, fields_reset.go.
//   - What does a create do with an existing component? existing.go, and package replacements.
//   - Does the API server accept the change? dry_run*.go, immutable.go, trial_namespace.go, types.go.
//   - Where does the dry run differ from what the plan shows? compare.go, change/send/staying.go,
//     plan/notice/edits_reset.go.
//   - May the run resolve a refusal? explain.go, recheck.go, written_order.go, provider/unusable_cluster.go.
//   - What does a new CRD do to stored objects, and is it held back? crds.go, downgrade.go, and package
//     stored.
//   - Is data lost? losses.go, keep_data.go, deleted_owners.go.
//   - Do pods lose or share a PVC? unmounted_pvcs.go, empty_volumes.go, reused_pvcs.go.
//   - Will pods start? Package pods.
//   - Does a Service lose its pods or its load balancer? Package services.
//   - Can the dependencies be met? depends_on.go, dependencies.go.
package check
