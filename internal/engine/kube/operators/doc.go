// Package operators lists the habits of known operators that their objects do not reveal. Each file
// has one habit: a table, and the function that reads it.
//
// The rules for readiness are in operators.yaml of the package status.
package operators
