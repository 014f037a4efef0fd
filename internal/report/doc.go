// Package report describes a Terraform plan for reviewers. It lists what happens to each object of
// a component, the changed fields, and the warnings of Terraform.
//
// [Read] turns the JSON of a plan into a [Report]. [Report.Markdown] and [Report.HTML] print it. It
// only prints the versions of components, and what their attributes "changes", "details" and "objects"
// say, without values that the plan marks as sensitive.
// It never prints variables, outputs or attributes of other resources.
package report
