// Package crd reads CustomResourceDefinitions: which types one defines, and what differs or is missing
// when one CRD takes the place of another. It does not need a cluster.
//
// Begin with [DefinedTypes] and [Compare].
package crd
