// Package release reads the records that Helm keeps of its releases in the cluster, and deletes them
// when a component has taken over a release. It does not use Helm's own storage package, which brings
// the libraries of SQL databases.
//
// Begin with [Find].
//
// # Where to look
//
//   - Where does Flux store a release, and does a takeover continue? flux.go, engine/find.go.
//   - Which revisions and objects of a release count? history.go, plan/takeover/inventory.go.
package release
