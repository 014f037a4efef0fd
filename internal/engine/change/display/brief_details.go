package display

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// BriefDetails is [Details] without the changed fields, for a plan of many components. It says which removed objects are
// not deleted, which manual edits are removed, and which hooks run.
func BriefDetails(c overview.Change) string {
	var lines []string
	for _, key := range c.Keys() {
		if slices.Contains(c.Staying, key) {
			lines = append(lines, overview.StayingLine(key))
		} else {
			lines = append(lines, objectLines(key, editLines(c, key))...)
		}
	}

	lines = append(lines, c.GoneLines()...)
	for _, hook := range c.Hooks {
		lines = append(lines, hook.String())
	}
	return Text(lines)
}
