// Package prune deletes objects of a component: those that have left the manifests, and all of them
// when the component is deleted.
//
// A [Remover] deletes the objects in [Stages], and waits until each stage is gone.
//
// A deletion requires the version that was read, not only the UID. Otherwise, a component could delete an object
// that another one has adopted in the meantime.
package prune
