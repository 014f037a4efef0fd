// Package preview computes the values that Terraform shows in a plan. It gets no connection and no
// clock, so Terraform gets the same values when it plans again.
//
// [Of] turns the objects of a revision into [Planned] values. [Describe] adds what happens to each
// object.
//
// # Which data a plan names
//
// The plan of a deletion reads the present PVCs, if the cluster answers within 10 seconds. Otherwise, what a
// plan names depends only on the configuration, the state and the last refresh:
//
//   - Without a refresh since the last apply, it goes by the names and replicas in the state. For a custom
//     resource, it names the PVCs from the end of that apply.
//   - If it deletes a StatefulSet together with its Namespace, it names all PVCs of that StatefulSet. The
//     record keeps their UIDs, so the plan after an interruption names them again.
//   - An apply may purge what it has created itself. A plan that knows the manifests names that, too, except
//     for the future PVCs of a custom resource.
package preview
