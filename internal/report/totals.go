package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Count is the number of objects with one action.
type Count struct {
	Action  string
	Objects int
}

// String returns a text such as "2 to update". The action "known after apply" is no verb, so it gets no "to".
func (c Count) String() string {
	if c.Action == actionUnknown {
		return fmt.Sprintf("%d %s", c.Objects, c.Action)
	}
	return fmt.Sprintf("%d to %s", c.Objects, c.Action)
}

// Destroys reports whether the action can delete an object.
func (c Count) Destroys() bool {
	return slices.Contains([]string{"delete", "delete if present", "recreate", "update or recreate"}, c.Action)
}

// Counts counts the objects of a component by their action.
func (c Component) Counts() []Count {
	var counts []Count
	for _, o := range c.Objects {
		if i := slices.IndexFunc(counts, func(count Count) bool { return count.Action == o.Action }); i >= 0 {
			counts[i].Objects++
		} else {
			counts = append(counts, Count{o.Action, 1})
		}
	}
	return counts
}

// Restarts counts the workloads that restart their pods.
func (c Component) Restarts() (n int) {
	for _, o := range c.Objects {
		if o.Restarts != "" {
			n++
		}
	}
	return n
}

// Totals says in one sentence what happens to the objects of a component, or why none are listed.
func (c Component) Totals() string {
	if c.Note != "" {
		return c.Note
	}

	var parts []string
	for _, count := range c.Counts() {
		parts = append(parts, count.String())
	}
	text := strings.Join(parts, ", ")
	if n := c.Restarts(); n > 0 {
		text += "; " + phrase.Counted(n, "workload restarts its pods", "workloads restart their pods")
	}
	return text + "."
}

// Headline summarises the plan. It also counts the warnings, unless the plan has failed.
func (r *Report) Headline() string {
	if slices.Contains(r.Messages, missingMessages) {
		// The log has no messages in JSON, as that of a remote run. So there is nothing to count.
		return r.outcome() + " The warnings and errors of the plan are missing here."
	}
	if n := len(r.Warnings()); n > 0 && !r.failed() {
		return r.outcome() + " The plan has " + phrase.Counted(n, "warning", "warnings") + "."
	}
	return r.outcome()
}

func (r *Report) failed() bool { return r.Incomplete || len(r.Errors()) > 0 }

// outcome says what the apply does.
func (r *Report) outcome() string {
	if r.failed() {
		return "The plan failed."
	}

	// Others also has these three, which do not count as changed resources.
	imports := r.countOthersWith(actionImport)
	moves := r.countOthersWith(actionMove)
	invocations := r.countOthersWith(actionInvoke)

	var sentences []string
	if changed := r.countChanged(len(r.Others) - imports - moves - invocations); changed != "" {
		sentences = append(sentences, "Changes "+changed+".")
	}
	if imports > 0 {
		sentences = append(sentences, "Imports "+phrase.Counted(imports, "resource", "resources")+".")
	}
	if moves > 0 {
		sentences = append(sentences, "Moves "+phrase.Counted(moves, "resource", "resources")+" in the state.")
	}
	if invocations > 0 {
		sentences = append(sentences, "Invokes "+phrase.Counted(invocations, "action", "actions")+".")
	}

	switch {
	case len(sentences) > 0:
		return strings.Join(sentences, " ")
	case r.Outputs > 0:
		return "Changes only " + phrase.Counted(r.Outputs, "output", "outputs") + "."
	}
	return "No changes."
}

// countChanged returns a text such as "2 components and 1 other resource". others is the number of further resources
// that change. They are only called "other" beside components.
func (r *Report) countChanged(others int) string {
	var parts []string
	if n := len(r.Components); n > 0 {
		parts = append(parts, phrase.Counted(n, "component", "components"))
	}
	if others > 0 && len(r.Components) > 0 {
		parts = append(parts, phrase.Counted(others, "other resource", "other resources"))
	} else if others > 0 {
		parts = append(parts, phrase.Counted(others, "resource", "resources"))
	}
	return strings.Join(parts, " and ")
}

// Deletes reports whether any object has the action "delete", which deletionNote explains.
func (r *Report) Deletes() bool {
	return slices.ContainsFunc(r.Components, func(c Component) bool {
		return slices.ContainsFunc(c.Objects, func(o Object) bool { return o.Action == "delete" })
	})
}

// deletionNote explains the action "delete".
const deletionNote = "If an object is not deleted after all, such as the CRD of a chart, a warning says that it stays."

func capitalised(word string) string {
	return strings.ToUpper(word[:1]) + word[1:]
}
