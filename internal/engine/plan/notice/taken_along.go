package notice

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/safeguard"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// contentLines returns the lines about the objects of others in a deleted Namespace or CRD. It names those that are
// deleted along, those that block the deletion, those that may block it, and the kinds that could not be listed.
func contentLines(content safeguard.Content) (lines []string) {
	// These lines continue the one above them, "with all objects in it", so no advice may come between.
	for _, taken := range content.NamedLosses {
		line := fmt.Sprintf("   including %s   written by %s", taken.Name, strings.Join(taken.Writers, ", "))
		if taken.Owner != "" {
			line += "; owned by " + taken.Owner
		}
		lines = append(lines, line)
	}

	if n := len(content.Obstacles); n > 0 {
		lines = append(lines,
			fmt.Sprintf("   %s in the way: %s",
				phrase.Counted(n, "object is", "objects are"), phrase.Listed(content.Obstacles)),
			fmt.Sprintf(" Unless this run removes %[1]s first, the apply fails. Delete or move %[1]s before you apply.",
				phrase.Plural(n, "it", "them")))
	}

	if n := len(content.Deferred); n > 0 {
		lines = append(lines,
			fmt.Sprintf("   %s may be removed by a controller during the deletion: %s",
				phrase.Counted(n, "object", "objects"), strings.Join(content.Deferred, ", ")),
			" Otherwise, the apply deletes the component's other objects, keeps the namespace, and fails.")
	}

	if n := len(content.Unlisted); n > 0 {
		lines = append(lines,
			fmt.Sprintf("   %s could not be listed: %s",
				phrase.Counted(n, "kind", "kinds"), phrase.Listed(content.Unlisted)),
			" If others have created such objects, the apply can fail. To see them, plan with an account that can list these kinds.")
	}
	return lines
}

// WithoutOperator names the custom resources that outlive the workloads of a component, and so may lose their operator.
func WithoutOperator(component string, all []safeguard.WithoutOperator) []Notice {
	var refused, orphaned, patterns []string
	for _, resources := range all {
		kind := object.ShortKind(resources.Kind)
		line := fmt.Sprintf(" %s   %s", kind, phrase.Listed(resources.Names))
		if resources.Refused {
			refused = append(refused, line)
		} else {
			orphaned = append(orphaned, line)
			patterns = append(patterns, strconv.Quote(resources.Kind.String()))
		}
	}

	slices.Sort(refused)
	slices.Sort(orphaned)
	slices.Sort(patterns)

	var warnings []fault.Warning
	if len(refused) > 0 {
		warnings = append(warnings, fault.Warning{
			Title: "Custom resources still need component " + component,
			Lines: append(refused,
				" Their kinds are in additional_managed_types. Unless this run removes them first, the apply fails."),
		})
	}

	if len(orphaned) > 0 {
		warnings = append(warnings, fault.Warning{
			Title: "Component " + component + " will leave custom resources behind",
			Lines: append(orphaned, " Their CRDs stay, but this plan deletes workloads of the component. "+
				"If that removes their operator, nothing updates these objects or handles their finalizers. Delete those that you no longer need first.",
				" To refuse a destroy while they exist, first apply additional_managed_types = ["+strings.Join(patterns, ", ")+"]."),
		})
	}
	return wordedNotices(topicStays, warnings...)
}
