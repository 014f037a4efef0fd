// Package observe reads the objects of a component in the cluster and compares them with what the
// component has applied. It asks the API server with dry-runs what an apply would change, and watches
// objects for a wait. It also changes and deletes objects, but only while the component owns them.
//
// Begin with [ListOwned], which every operation uses, and [Refresher], which finds drift. A
// [Projection] reduces a live object to the fields that the component applies.
//
// A field has drifted if the live object differs from the prediction of a dry run with the last applied object. So
// "1000m" instead of "1" is no drift.
//
// The record does not contain the last applied object in clear text. It contains what the plan showed. The
// provider fills in masked and folded values from the live object, and compares them by keyed hash.
package observe
