package provider

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// renderedWarning shows what an apply with render_at_apply has changed. The plans before it only had an estimate,
// which is wrong if a CRD has been installed or removed since. Below the overview, it lists each object that is
// deleted, recreated or restarted.
func renderedWarning(applied *plan.Plan) fault.Warning {
	text := ""
	disruptions := []string(nil)
	if !applied.NothingToDo {
		text, _ = applied.Preview.Overview()
		disruptions = preview.Disruptions(applied.Preview.Change())
	}

	overview := strings.Split(strings.TrimSuffix(cmp.Or(text, "No object changes."), "\n"), "\n")
	return fault.Warning{
		Title: fmt.Sprintf("The apply has rendered component %s", applied.Preview.Component),
		Lines: slices.Concat([]string{" With render_at_apply, this replaces the estimate of the plan:"},
			indentedParagraph(overview), indentedParagraph(disruptions)),
	}
}
