package overview

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// RemovedEdit is a field that somebody has added to a live object, and that the apply removes. Its value is not known.
type RemovedEdit struct {
	// Path is the field, such as ".spec.template.spec.containers[web].env[DEBUG]".
	Path string
	// By names its field managers.
	By string
}

// Origin returns what stands in for the value, such as "(added by kubectl-set)".
func (e RemovedEdit) Origin() string { return "(added by " + e.By + ")" }

// String returns the line of "details".
func (e RemovedEdit) String() string { return e.Path + ": " + e.Origin() + " -> (removed)" }

// editLine matches a line of [RemovedEdit.String]. It follows the key of its object, or is indented below that.
var editLine = regexp.MustCompile(`^(?:(\S+): |  )(\..*?): \(added by (.+)\) -> \(removed\)$`)

// readRemovedEdits fills RemovedEdits from the lines of "details", which must not be wrapped.
func (c *Change) readRemovedEdits(details string) {
	c.RemovedEdits = map[string][]RemovedEdit{}
	var key string
	for line := range strings.SplitSeq(details, "\n") {
		match := editLine.FindStringSubmatch(line)
		if !strings.HasPrefix(line, " ") {
			key = line
		}
		if match == nil {
			continue
		}
		if match[1] != "" {
			key = match[1]
		}
		if whole := printedAs(key, slices.Collect(maps.Keys(c.After))); len(whole) > 0 {
			key = whole[0]
		}
		c.RemovedEdits[key] = append(c.RemovedEdits[key], RemovedEdit{Path: match[2], By: match[3]})
	}
}

// leadingWrappers matches the beginning of a path that users do not think of as a part of the field's name.
var leadingWrappers = regexp.MustCompile(`^\.((spec|jobTemplate|template|metadata|(initC|c)ontainers\[[^\]]*\])\.)*`)

// editNames returns the short names of those removed edits of an object whose paths have a prefix.
func (c Change) editNames(key, prefix string) (names []string) {
	for _, edit := range c.RemovedEdits[key] {
		// kubectl set env gives each container the same variable.
		name := leadingWrappers.ReplaceAllString(edit.Path, "")
		if strings.HasPrefix(edit.Path, prefix) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// editedKeys returns the sorted keys of the objects that lose edits.
func (c Change) editedKeys() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.RemovedEdits)), func(key string) bool {
		_, isListed := c.After[key]
		return !isListed
	})
}

// editLines returns a line such as "Deployment web: hostNetwork, env[DEBUG]" for each object that loses edits.
func (c Change) editLines() (lines []fieldLine) {
	for _, key := range c.editedKeys() {
		lines = append(lines, fieldLine{objects: []string{c.shortName(key)}, fields: c.editNames(key, "")})
	}
	return lines
}

// editConcerns returns a concern that names the first object which loses edits, and counts the others.
func (c Change) editConcerns() []Concern {
	keys := c.editedKeys()
	if len(keys) == 0 {
		return nil
	}
	return []Concern{{RiskWarning, "removes manual edits of " + phrase.FirstOf(c.shortNames(keys), 1)}}
}
