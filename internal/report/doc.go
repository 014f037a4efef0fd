// Package report describes a Terraform plan for reviewers. It lists what happens to each object of
// a component, the changed fields, and the warnings of Terraform.
//
// [Read] turns the JSON of a plan into a [Report]. [Report.Markdown], [Report.HTML] and [Report.Text]
// print it. It never prints variables, outputs or attributes of other resources.
//
// # What the report reads
//
// It reads data, and never the texts "details" and "what_changes". The attributes "objects" and "changes" have the
// objects. "report_data" has what only the provider knows: the overview, which objects stay, and the lines that
// the plan prints of each field (facts.go). If an entry of it is unknown, the report does with the objects alone.
// Terraform's log has warnings only as text, so their titles are matched (threats.go, warnings.go).
//
// # When values are hidden
//
// The report prints what the plan prints, and Terraform's marks decide what it adds (privacy.go, fields.go):
//
//   - Without a marked ordinary argument, it shows all values but those that repeat a secret.
//   - With one, it quotes the provider's lines, and adds the inputs without a mark that they name (named_inputs.go). The
//     same holds for the existing objects after a failed or suspended apply, and in the takeover of a Helm release.
//
// It masks two things that the provider cannot know to be secret, wherever they stand (secrets.go). These are an input
// with its own mark, and a value under a key such as "password". A mark on a whole document does not count (documents.go).
//
// # Several components
//
// The table has a row for each component, the riskiest first (components.go). Below it, components that change the same
// objects share a section (shared.go).
package report
