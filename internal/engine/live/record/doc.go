// Package record keeps what the provider knows about a component: in the cluster as a [Record], which
// is one compressed Secret, and in Terraform's private state as [Private]. It also keeps blueprints,
// and the [Lease] that allows one writer at a time.
//
// Begin with [Find], with which every operation starts, then [Record] and [Item]. The package stores
// and reads; it does not compare a record with the objects in the cluster.
package record
