package overview

import (
	"fmt"
	"slices"
	"strings"
)

// fieldLine is a line such as "Job a, b: args, env.HOST; each runs again".
type fieldLine struct {
	objects, fields []string
	// topics has the names that replace some of the fields if not all fit, such as "livenessProbe" for its numbers.
	topics map[string]string
	// ending follows the fields, with its separator.
	ending string
}

// parts returns the objects and the rest of the line. The fields get their room as if there were only one object, and
// further objects get what remains.
func (l fieldLine) parts() (objects, change string) {
	if len(l.fields) > 0 {
		change = l.inDetail(func(names []string) ([]string, int) {
			n := countFitting(names, itemWidth-len(l.objects[0]))
			return []string{": " + joinFirst(names, n)}, n
		})[0]
	}
	change += l.ending
	return joinFitting(l.objects, listWidth-len(change)), change
}

// String returns a single line, which counts the fields that do not fit.
func (l fieldLine) String() string {
	objects, change := l.parts()
	return objects + change
}

func singleLines(all []fieldLine) (lines []string) {
	for _, line := range all {
		lines = append(lines, line.String())
	}
	return lines
}

// fullWidth is what Terraform's indentation leaves of 120 columns.
const fullWidth = 108

// onTwoLines returns the line with as many fields as fit on two lines. lead is the title or the indentation of the
// first one. There must be at least one field.
func (l fieldLine) onTwoLines(lead string) []string {
	objects, _ := l.parts()
	start := lead + objects + ":"
	return l.inDetail(func(names []string) ([]string, int) {
		whole := start + " " + strings.Join(names, ", ") + l.ending
		// If the names alone exceed the width, and the single line names every field, a break does not help.
		gainsNothing := len(start) > fullWidth && whole == lead+l.String()
		if len(whole) <= fullWidth || gainsNothing {
			return []string{whole}, len(names)
		}

		// Fill the first line, but leave at least one field for the second.
		first := start
		rest := names
		for len(rest) > 1 && len(first+" "+rest[0]+",") <= fullWidth {
			first += " " + rest[0] + ","
			rest = rest[1:]
		}

		second := continuationOf(first) + " "
		n := countWithin(rest, fullWidth-len(second+l.ending))
		return []string{first, second + joinFirst(rest, n) + l.ending}, len(names) - len(rest) + n
	})
}

// inDetail prints the fields in the most detailed form that omits no topic, or else in the shortest one. layout prints
// some names, and returns how many of them fit.
func (l fieldLine) inDetail(layout func(names []string) (lines []string, fitting int)) []string {
	lines, fitting := layout(l.fields)
	if fitting == len(l.fields) {
		return lines
	}

	// The numbers of a probe must not push out a volume. Variables keep their names, unless they do the same.
	names := l.shortened(isVariable)
	lines, fitting = layout(names)
	if slices.ContainsFunc(names[fitting:], func(name string) bool { return !isVariable(name) }) {
		lines, _ = layout(l.shortened(func(string) bool { return false }))
	}
	return lines
}

// shortened replaces the fields by their topics, and names each once. It leaves those alone that keep chooses.
func (l fieldLine) shortened(keep func(field string) bool) []string {
	var names []string
	seen := map[string]bool{}
	for _, name := range l.fields {
		if topic := l.topics[name]; topic != "" && !keep(name) {
			name = topic
		}
		if !seen[name] {
			names = append(names, name)
		}
		seen[name] = true
	}
	return names
}

// isVariable reports whether an item of a list of fields is the name of an environment variable. A number in a custom
// resource's map "env" begins alike, but has its values after a space.
func isVariable(name string) bool {
	return strings.HasPrefix(name, variablePrefix) && !strings.Contains(name, " ")
}

// joinWithin joins as many items as fit into a length, but at least one, and counts the rest. Unlike [joinFitting], it
// leaves room for that count.
func joinWithin(all []string, room int) string { return joinFirst(all, countWithin(all, room)) }

// countWithin returns how many items [joinWithin] names.
func countWithin(all []string, room int) int {
	if len(strings.Join(all, ", ")) <= room {
		return len(all)
	}
	return countFitting(all, room-len(fmt.Sprintf(",  and %d more", len(all))))
}

// withSecondLines continues long lists of fields on a second line, while a finished overview has room left. So they
// push out no other line. candidates are the lines that name fields.
func withSecondLines(lines []string, candidates []fieldLine) []string {
	for _, candidate := range candidates {
		single := candidate.String()
		i := slices.IndexFunc(lines, func(line string) bool { return strings.HasSuffix(line, " "+single) })
		if i < 0 || len(candidate.fields) == 0 {
			// The overview had no room for this line, or it has no fields to continue with.
			continue
		}

		longer := slices.Concat(lines[:i], candidate.onTwoLines(strings.TrimSuffix(lines[i], single)), lines[i+1:])
		if heightOf(longer) <= maxLines {
			lines = longer
		}
	}
	return lines
}
