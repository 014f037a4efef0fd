package notice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Cause is something that templates ask the cluster for, and that another component of the run changes. What is the
// API version or the object, and Does the verb for the change, as in "component X Does it".
type Cause struct{ What, Component, Does string }

// Influence is what other components of the run do to the objects of a component.
type Influence struct {
	Causes []Cause
	// Added and Changed are the keys of the objects, as far as a rendering can tell.
	Added, Changed []string
}

const (
	asksTheRun = " The templates ask the cluster for something that this run changes:"
	needsOrder = " Without depends_on, this component can be applied first, and then needs a second apply."
)

// Unknown returns the warning of a plan that leaves its objects to the apply.
func (i Influence) Unknown(c component.Component) fault.Warning {
	return fault.Warning{
		Title: fmt.Sprintf("The objects of component %s are not known yet", c),
		Lines: append(causeLines(i.Causes),
			" The apply renders and checks the objects before it changes anything.", needsOrder),
	}
}

// NeedsOrder returns the warning of a plan whose objects are unknown for another reason.
func (i Influence) NeedsOrder(c component.Component) fault.Warning {
	return fault.Warning{
		Title: fmt.Sprintf("Component %s depends on another one of this run", c),
		Lines: append(causeLines(i.Causes), needsOrder),
	}
}

// SecondApply returns the warning of a plan that stays as it is.
func (i Influence) SecondApply(c component.Component) fault.Warning {
	lines := append(causeLines(i.Causes), " This plan does not include the result. Apply again after this run.")
	if len(i.Added) > 0 {
		lines = append(lines, " The second apply will add "+phrase.Listed(i.Added)+".")
	}
	if len(i.Changed) > 0 {
		lines = append(lines, " The second apply will change or delete "+phrase.Listed(i.Changed)+".")
	}
	return fault.Warning{Title: fmt.Sprintf("Component %s will need a second apply", c), Lines: lines}
}

// TooLate is like [Influence.SecondApply], for a plan that Terraform has made earlier, and will repeat.
func (i Influence) TooLate(c component.Component) fault.Warning {
	warning := i.SecondApply(c)
	warning.Lines = append(warning.Lines,
		fmt.Sprintf(" If Terraform applies the other component first, the apply of %s can stop "+
			"because its plan is stale. To need only one run, add the other component to the depends_on of %[1]s, "+
			"unless it depends on %[1]s itself.", c))
	return warning
}

// WhyFailureMayPass says why templates that fail at present can succeed later: other components of the run bring what they ask
// for.
func WhyFailureMayPass(causes []Cause) string {
	if len(causes) == 0 {
		return "The cluster has changed since this failure."
	}
	return strings.TrimSpace(strings.Join(append(causeLines(causes), needsOrder), "\n"))
}

// causeLines lists the causes below a heading, sorted and without repetition.
func causeLines(causes []Cause) []string {
	var blocks [][]string
	for _, cause := range causes {
		blocks = append(blocks, []string{
			fmt.Sprintf("   %s   component %s %s it", cause.What, cause.Component, cause.Does),
		})
	}
	slices.SortFunc(blocks, slices.Compare)
	return append([]string{asksTheRun}, display.Limit(slices.CompactFunc(blocks, slices.Equal))...)
}
