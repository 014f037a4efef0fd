// Package report describes a Terraform plan for reviewers. It lists what happens to each object of
// a component, the changed fields, and the warnings of Terraform.
//
// [Read] turns the JSON of a plan into a [Report]. [Report.Markdown], [Report.HTML] and [Report.Text]
// print it. It only prints the versions of components, and what their attributes "changes", "details" and
// "objects" say, without values that the plan marks as sensitive.
// It never prints variables, outputs or attributes of other resources.
//
// # When values are hidden
//
// If Terraform marks an ordinary argument, such as "values", as sensitive, free text shows only the words of "details"
// and of the inputs without a mark (free_text.go). The same holds for the existing objects after a failed or suspended
// apply.
//
// "details" names the fields that repeat a value of a Secret, in lines such as "ConfigMap/shop/web: gets a
// secret at /data/url". If "details" is unknown, the report prints no values of a component with Secrets. In
// a replacement, it prints none of the existing objects.
//
// For strings above 8 KiB, a saved plan has only digests. The report quotes the lines of "details", which refer to
// inputs instead of showing them. It adds the changed values of one line among these (named_inputs.go). It quotes nothing
// if Terraform marks an ordinary argument.
//
// The report prints no values of fields during the takeover of a Helm release. Neither does it if a provider
// block sets "plan_details" to "fields", or to anything but a literal.
//
// # What the report quotes
//
// The report quotes the overview only if it has nothing to hide. Only the plan's JSON says which values
// Terraform treats as sensitive, so the report can also build the overview itself (overview.go). From
// "details", it reads what stays, the hooks, the changes of schemas and long texts, and which fields repeat a
// secret. It always quotes the order, the downtime and the delete hooks.
package report
