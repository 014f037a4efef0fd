package overview

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

// restartOf describes a workload that replaces its pods although it keeps its images, such as "StatefulSet db, 1 pod:
// args".
func (c Change) restartOf(s states) (line fieldLine, restarts bool) {
	entry := ParseEntry(c.Entries[s.key])
	if entry.Restart == RestartNone || entry.Verb == RanAgain {
		return fieldLine{}, false
	}
	pods := entry.Pods
	if entry.Restart == RestartPossible {
		pods = "possibly " + pods
	}
	changes := slices.DeleteFunc(diff.Compare(s.before, s.after, diff.Whole), func(change diff.Change) bool {
		return !isOfPods(change)
	})
	others := slices.DeleteFunc(slices.Clone(changes), isVersionLabelChange)
	causes := s.fieldNames(others)
	if len(others) == 0 && len(changes) > 0 {
		causes = []string{versionLabels}
	}
	return fieldLine{objects: []string{c.name(s.key) + ", " + pods}, fields: causes}, true
}

func isVersionLabelChange(change diff.Change) bool { return IsVersionLabel(change.Path.String()) }
