package overview

import (
	"maps"
	"regexp"
	"slices"
	"strings"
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
