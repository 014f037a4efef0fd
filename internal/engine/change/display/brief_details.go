package display

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// BriefDetails is [Details] without the changed fields, for a plan of many components. It keeps the lines that
// the program component-report finds nowhere else in a saved plan. These say which removed objects are not deleted,
// how CRD schemas and long texts change, which manual edits are removed, and which hooks run.
func BriefDetails(c overview.Change) string {
	var lines []string
	for _, key := range c.Keys() {
		switch {
		case slices.Contains(c.Staying, key):
			lines = append(lines, overview.StayingLine(key))
		case c.Before[key] != "" && c.After[key] != "" && !c.Unknown[key]:
			// The object is neither new nor deleted, and both sides are known. Keep the changes of CRD schemas, and
			// those of long texts if their values may be printed. The plan's objects have only digests of both.
			privacy := c.Privacy(key)
			changes := fields.Compare(c.Before[key], c.After[key], privacy, diff.Whole)
			elided := slices.DeleteFunc(changes, func(change diff.Change) bool {
				if _, isSchema := c.SchemaAt(key, change.Path.String()); isSchema {
					return false
				}
				isLongText := len(change.Elisions()) > 0
				return !isLongText || privacy.NoValues
			})
			body := append(changeLines(c, key, elided, false), editLines(c, key)...)
			lines = append(lines, objectLines(key, body)...)
		default:
			// An object whose content is known only at apply can still lose edits.
			lines = append(lines, objectLines(key, editLines(c, key))...)
		}
	}

	lines = append(lines, c.GoneLines()...)
	for _, hook := range c.Hooks {
		lines = append(lines, hook.String())
	}
	return Text(overview.WithoutRepeats(lines))
}
