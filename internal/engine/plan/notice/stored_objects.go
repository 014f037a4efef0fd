package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/stored"
)

// DefinitionHeld says why a definition keeps its live content.
func DefinitionHeld(change *decide.Change, report stored.Report) []Notice {
	return aboutInstances(topicDefinitionHeld, change, report.Obstacles())
}

// StoredObjects names the objects that lose a value, become invalid or lose their version when a definition
// changes. It also says if some were not checked.
func StoredObjects(change *decide.Change, report stored.Report) []Notice {
	notices := aboutInstances(topicFieldsLost, change, report.Lines())
	if report.Unchecked != "" {
		notices = append(notices, noticeOf(topicInstancesUnchecked, fmt.Sprintf(" %s   %s", change.ID, report.Unchecked))...)
	}
	return notices
}

func aboutInstances(about topic, change *decide.Change, instances []string) []Notice {
	var lines []string
	for _, line := range FirstObjects(instances) {
		lines = append(lines, "     "+line)
	}
	return noticeOf(about, blockOf(change.ID.String(), lines)...)
}

// instancesShown is the number of stored objects that a message lists for one definition.
const instancesShown = 20

// FirstObjects shortens a list with a line for each stored object.
func FirstObjects(lines []string) []string {
	more := len(lines) - instancesShown
	if more <= 0 {
		return lines
	}
	return append(lines[:instancesShown:instancesShown], fmt.Sprintf("and %d more %s", more, fault.Plural(more, "object", "objects")))
}
