// Package plan finds out what an apply will do. It never changes the cluster.
//
// A [Planner] runs the stages. Each of them takes a value and returns a new one:
//
//   - package inputs reads what the component refers to,
//   - package desired renders the objects,
//   - package preview computes what Terraform shows,
//   - package check compares that with the live objects.
//
// A revision is always rendered as it was the first time, as an installation or as an upgrade. Otherwise, a chart
// that prints its revision or asks for "IsInstall" would have changes in the next plan.
package plan
