package provider

import (
	"slices"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

const destroyAdvice = "If this error stops a destroy, add -refresh=false to that command."

// adviseOnDestroy adds a way out to the last error in the plan of a create or an update. Before a destroy,
// Terraform plans the configuration as it is, and ends with the errors of that plan, unless it has -refresh=false.
// A tainted resource is planned as a create.
func adviseOnDestroy(req *tfprotov6.PlanResourceChangeRequest, diagnostics []*tfprotov6.Diagnostic) {
	if !isPresent(req.ProposedNewState) {
		return // This is the plan of the deletion itself, which -refresh=false does not skip.
	}

	for _, d := range slices.Backward(diagnostics) {
		if d.Severity == tfprotov6.DiagnosticSeverityError {
			d.Detail += "\n\n" + destroyAdvice
			return
		}
	}
}

// isPresent reports whether a state describes a resource. It is null before a create and after a deletion.
func isPresent(state *tfprotov6.DynamicValue) bool {
	if state == nil {
		return false
	}
	isNull, err := state.IsNull()
	return err == nil && !isNull
}
