package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Totals counts what happens to the objects of a component.
func (c Component) Totals() string {
	if c.Note != "" {
		return c.Note
	}
	var actions []string
	counts, restarts := map[string]int{}, 0
	for _, o := range c.Objects {
		if !slices.Contains(actions, o.Action) {
			actions = append(actions, o.Action)
		}
		counts[o.Action]++
		if o.Restarts != "" {
			restarts++
		}
	}
	var parts []string
	for _, action := range actions {
		if action == actionUnknown {
			parts = append(parts, fmt.Sprintf("%d %s", counts[action], action))
			continue
		}
		parts = append(parts, fmt.Sprintf("%d to %s", counts[action], action))
	}
	text := strings.Join(parts, ", ")
	if restarts > 0 {
		text += "; " + phrase.Counted(restarts, "workload restarts its pods", "workloads restart their pods")
	}
	return text + "."
}

// Headline summarises the plan in one sentence.
func (r *Report) Headline() string {
	switch {
	case r.Incomplete || len(r.Errors()) > 0:
		return "The plan failed."
	case len(r.Components)+len(r.Others) == 0:
		return "No changes."
	}
	var parts []string
	if n := len(r.Components); n > 0 {
		parts = append(parts, phrase.Counted(n, "component", "components"))
	}
	if n := len(r.Others); n > 0 && len(r.Components) > 0 {
		parts = append(parts, phrase.Counted(n, "other resource", "other resources"))
	} else if n > 0 {
		parts = append(parts, phrase.Counted(n, "resource", "resources"))
	}
	return "Changes " + strings.Join(parts, " and ") + "."
}

// Deletes reports whether an object leaves a component.
func (r *Report) Deletes() bool {
	return slices.ContainsFunc(r.Components, func(c Component) bool {
		return slices.ContainsFunc(c.Objects, func(o Object) bool { return o.Action == "delete" })
	})
}

// deletionNote explains the action "delete".
const deletionNote = "Objects whose delete policy is Orphan stay in the cluster when they leave their component."

func capitalised(word string) string {
	return strings.ToUpper(word[:1]) + word[1:]
}
