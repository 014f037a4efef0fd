package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// Disruptions returns a line for each object that the apply deletes, recreates or restarts. The overview may only
// count them, and an apply that renders its objects has no attribute "changes" to show the rest.
func Disruptions(c overview.Change) (lines []string) {
	for _, key := range c.Deleted {
		lines = append(lines, key+": deleted")
	}

	replacing := []overview.Verb{overview.Recreated, overview.UpdatedOrRecreated, overview.RanAgain}
	for _, key := range slices.Sorted(maps.Keys(c.Entries)) {
		entry := c.Entries[key]
		if entry.Restart != overview.RestartNone || slices.Contains(replacing, entry.Verb) {
			lines = append(lines, key+": "+entry.String())
		}
	}
	return lines
}
