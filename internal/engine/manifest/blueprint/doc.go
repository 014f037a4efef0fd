// Package blueprint keeps named and versioned sets of files in the cluster (modules.md).
// Components can use them as their source. They are stored in Secrets of this
// provider, or in objects of component-operator.
//
// Begin with [Blueprint] and [Library.Open]. Components read blueprints through versions.go.
//
// A blueprint consists of two kinds of records: one that lists the versions, and an immutable one
// for each version. So a version is in the cluster before anything refers to it. Names of versions
// contain 32 digits of the digest, and the content contains all of them. -- separates the name of
// the blueprint from the digits, so names of blueprints cannot contain it.
//
// Without a digest, a component uses the version that the refresh found. Versions do not change, so
// plan and apply use the same files even if the blueprint changes in the meantime.
//
// A version that this run plans is passed on in memory, by its digest. So the plan of a component
// shows the effect of a blueprint that is not stored yet.
//
// The records of components name the versions that they use, in their metadata. Only this decides
// which versions are deleted, and whether a blueprint can be deleted.
package blueprint
