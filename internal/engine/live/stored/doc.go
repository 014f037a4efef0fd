// Package stored finds out what a new CustomResourceDefinition does to the objects that the cluster
// stores. It prunes, defaults and validates them with the libraries of the API server. Its texts name
// fields, and never contain their values.
//
// Begin with [Update].
package stored
