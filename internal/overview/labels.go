package overview

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// versionLabel matches the labels that charts set to their version, so that they change with every
// upgrade. They can be those of an object, or of its templates for Jobs and pods.
var versionLabel = regexp.MustCompile(
	`^(?:\.spec\.jobTemplate)?(?:\.spec\.template)?\.metadata\.labels\.(helm\.sh/chart|app\.kubernetes\.io/version|chart)$`)

// versionLabels stands for these labels where nothing else restarts or replaces an object.
const versionLabels = "version labels"

// IsVersionLabel reports whether a field is a label with the version of a chart or of an application.
func IsVersionLabel(path string) bool { return versionLabel.MatchString(path) }

// Labels collects the changes of version labels, so that those of all objects take one line.
type Labels struct {
	objects int
	changes []string
}

// Without collects the version labels among the changes of an object, and returns the other changes.
func (l *Labels) Without(changes []diff.Change, privacy diff.Privacy) []diff.Change {
	var others []diff.Change
	for _, c := range changes {
		match := versionLabel.FindStringSubmatch(c.Path.String())
		switch {
		case match == nil:
			others = append(others, c)
		case privacy.NoValues:
			l.changes = append(l.changes, match[1]+" "+c.Verb())
		default:
			l.changes = append(l.changes, match[1]+" "+printSide(c.Before, "(none)")+" -> "+printSide(c.After, "(removed)"))
		}
	}

	if len(others) < len(changes) {
		l.objects++
	}
	return others
}

// printSide returns one side of a change as JSON, or the given text if there is no value. Masks have no quotes.
func printSide(value any, absent string) string {
	switch {
	case value == nil:
		return absent
	case diff.IsHidden(value):
		return asText(value)
	}
	return diff.JSON(value)
}

// Line returns the line about all version labels. It is empty if none changes.
func (l *Labels) Line() string {
	if l.objects == 0 {
		return ""
	}
	changes := slices.Compact(slices.Sorted(slices.Values(l.changes)))
	return "Version labels of " + phrase.Counted(l.objects, "object", "objects") + ": " + strings.Join(changes, ", ")
}
