package provider

import (
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// rankedWarning is the diagnostic of a warning with a threat. Terraform gets only its title and text.
type rankedWarning struct {
	diag.WarningDiagnostic
	threat threat.Kind
}

// Equal lets [diag.Diagnostics.Append] drop a repeated warning. The embedded method only accepts its own type.
func (w rankedWarning) Equal(other diag.Diagnostic) bool {
	ranked, ok := other.(rankedWarning)
	return ok && ranked == w
}

// addWarnings reports warnings with their threats. [wording.Wrappable] decides which of their lines Terraform wraps.
func addWarnings(diags *diag.Diagnostics, warnings []fault.Warning) {
	for _, warning := range warnings {
		plain := diag.NewWarningDiagnostic(warning.Title, strings.Join(warning.Lines, "\n"))
		if warning.Threat == threat.None {
			diags.Append(plain)
		} else {
			diags.Append(rankedWarning{plain, warning.Threat})
		}
	}
}

// putLostVolumesFirst moves the warnings about volumes that pods lose to the front, because a hurried user reads only
// the first warning.
func putLostVolumesFirst(diags *diag.Diagnostics) {
	var first, others diag.Diagnostics
	for _, d := range *diags {
		if ranked, ok := d.(rankedWarning); ok && ranked.threat == threat.LostVolume {
			first = append(first, d)
		} else {
			others = append(others, d)
		}
	}
	*diags = append(first, others...)
}
