// Package status decides whether a live object is ready. It uses kstatus, with the additions of
// waves-and-readiness.md. It does not read the cluster.
//
// Begin with [Of]. Custom resources have general rules in conventions.go, and rules for known operators
// in operators.yaml.
package status
