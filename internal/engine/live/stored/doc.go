// Package stored finds out what a new CustomResourceDefinition does to the objects that the cluster
// stores. It prunes, defaults and validates them with the libraries of the API server. Its texts name
// fields, and never contain their values.
//
// Begin with [Update].
//
// # What is compared
//
// The provider's own user reads the objects, in pages. None are read if the schemas show that the change is
// harmless.
//
// Defaults of the live CRD do not count as set. Neither do fields of a former manifest that the same apply
// replaces.
//
// The warning lists up to 20 objects for each CRD, without their values. It omits violations that exist
// already, and objects that the same apply corrects. It also names tools that write a version which is no
// longer served.
package stored
