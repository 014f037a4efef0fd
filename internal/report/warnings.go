package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// Warnings returns each different warning once, in the order of [Message.rank]. Terraform folds repeated warnings on a
// terminal, but its log has a copy for each resource.
func (r *Report) Warnings() []Message {
	type wording struct{ summary, detail string }
	var warnings []Message
	origins := map[wording][]string{}

	all := r.redactedMessages(Message.isWarning)
	if addresses := r.harmlessTakeovers(); addresses != nil {
		all = slices.DeleteFunc(all, func(m Message) bool { return m.Summary == overview.HarmlessTakeover && m.Address != "" })
		all = append(all, Message{
			Severity: "warning",
			Summary: fmt.Sprintf("%d components take over their Helm releases without a restart, and delete Helm's records: %s",
				len(addresses), strings.Join(addresses, ", ")),
		})
	}
	slices.SortStableFunc(all, func(a, b Message) int { return cmp.Compare(a.rank(), b.rank()) })
	for _, m := range all {
		key := wording{m.Summary, m.Detail}
		if origins[key] == nil {
			warnings = append(warnings, m)
		}
		origins[key] = append(origins[key], m.origin())
	}

	for i, m := range warnings {
		if copies := origins[wording{m.Summary, m.Detail}]; len(copies) > 1 {
			warnings[i].Repetitions = fmt.Sprintf("%d times:\n%s", len(copies), strings.Join(phrase.FirstLines(copies, 5), "\n"))
		}
	}
	return warnings
}

// harmlessTakeovers returns the sorted addresses of the components that take over a Helm release without a restart. It is
// nil unless there are several, which then share one line.
func (r *Report) harmlessTakeovers() (addresses []string) {
	for _, m := range r.Messages {
		if m.Summary == overview.HarmlessTakeover && m.Address != "" {
			addresses = append(addresses, m.Address)
		}
	}
	if len(addresses) < 2 {
		return nil
	}
	slices.Sort(addresses)
	return addresses
}

// rank orders warnings: first those about data or an outage, then the provider's other ones, and then the rest.
func (m Message) rank() int {
	if m.isForeign() {
		return len(RankedWarnings) + 1
	}
	kind := ThreatOf(m.Summary)
	if i := slices.IndexFunc(RankedWarnings, func(w RankedWarning) bool { return w.Threat == kind }); i >= 0 {
		return i
	}
	return len(RankedWarnings)
}

// deprecatedValue is the title of Terraform's warning for a resource that reads a deprecated one. It has the address of
// the reader, which can be a component.
const deprecatedValue = "Deprecated value used"

// ownAddress matches the addresses of the provider and its resources.
var ownAddress = regexp.MustCompile(`(^|\.)component(_\w+)?\.[\w-]+(\[.*\])?$|^provider\[".*/component"\]`)

// isForeign reports whether a message is a warning of Terraform or another provider.
func (m Message) isForeign() bool {
	switch {
	case m.IsError(), m == missingMessages, ThreatOf(m.Summary) != threat.None:
		return false
	case m.Address == "":
		return !strings.Contains(strings.ToLower(m.Summary), "component")
	}
	return m.Summary == deprecatedValue || !ownAddress.MatchString(m.Address)
}

// warningsAbout returns the warnings of a component. Terraform gives no address to those of an import's refresh, so
// their titles decide. These are compared before they are masked, because a name can also be a password.
func (r *Report) warningsAbout(c Component) []Message {
	return r.redactedMessages(func(m Message) bool {
		isAbout := m.Address == c.Address || (m.Address == "" && slices.Contains(strings.Fields(m.Summary), c.id))
		return m.isWarning() && isAbout && m.Summary != deprecatedValue
	})
}

// ownName matches the component in the title of a warning.
var ownName = regexp.MustCompile(`^Component \S+/\S+ |^A component | (of|by|in) component \S+/\S+`)

// concernsOf returns the titles of a component's warnings for its row, which names the component already.
func concernsOf(warnings []Message) (concerns []overview.Concern) {
	for _, m := range warnings {
		title := onOneLine(ownName.ReplaceAllString(m.Summary, ""))
		concern := overview.Concern{Risk: overview.RiskWarning, Text: title}

		// Some warnings rank higher: pods lose their volume, a former tool such as Flux can delete the objects, or
		// clients lose the application. For the data that the apply itself deletes, see [Component.allConcerns].
		switch ThreatOf(m.Summary) {
		case threat.LostVolume, threat.FormerTool:
			concern.Risk = overview.RiskData
		case threat.Outage:
			concern.Risk = overview.RiskDowntime
		}
		if !slices.Contains(concerns, concern) {
			concerns = append(concerns, concern)
		}
	}
	return concerns
}

// These match the provider's warnings about restarts.
var (
	restartTitle = regexp.MustCompile(`will (not )?restart (?:its|their) pods$`)
	restartLine  = regexp.MustCompile(`(?m)^ *([\w.-]+/\S+)(?: +restarts ((?:its|\d+) pods?))?$`)
)

// withWarnedRestarts corrects the restarts of objects by what only a dry run knows. For example, pods restart if the
// apply removes a variable that was set by hand after the last refresh.
func withWarnedRestarts(objects []Object, warnings []Message) []Object {
	objects = slices.Clone(objects)
	for _, m := range warnings {
		title := restartTitle.FindStringSubmatch(m.Summary)
		if title == nil {
			continue
		}

		// Each line names a workload, perhaps with its number of pods.
		for _, line := range restartLine.FindAllStringSubmatch(m.Detail, -1) {
			id := line[1]
			pods := cmp.Or(line[2], "its pods")
			if denies := title[1] != ""; denies {
				// The title says "will not restart", although the attribute "changes" announces a restart.
				pods = ""
			}

			if i := slices.IndexFunc(objects, func(o Object) bool { return o.ID == id }); i >= 0 {
				objects[i].Restarts = pods
			} else if pods != "" {
				// The workload restarts although the plan shows no change of it, so it has no row yet.
				objects = append(objects, Object{ID: id, Action: "update", Restarts: pods})
			}
		}
	}
	return objects
}
