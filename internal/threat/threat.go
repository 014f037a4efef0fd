// Package threat names what a warning says about data or an outage.
//
// The provider's warnings carry a [Kind]. The report only gets Terraform's log, so it infers the kind from the title.
package threat

// Kind is what a warning says about data or an outage. It approves no deletion.
type Kind string

// The threats.
const (
	None Kind = ""
	// LostVolume means that pods lose data which the apply does not delete itself. Plans print such warnings first.
	LostVolume       Kind = "lost volume"
	Deletion         Kind = "deletion"
	PossibleDeletion Kind = "possible deletion"
	// FormerTool means that another tool can delete the objects. A correct move gets such a warning, too.
	FormerTool Kind = "former tool"
	// Outage means that clients lose the application. A typo in a selector must not rank below a short restart.
	Outage Kind = "outage"
)
