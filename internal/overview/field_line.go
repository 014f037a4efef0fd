package overview

import (
	"fmt"
	"slices"
	"strings"
)

// fieldLine is a line such as "Job a, b: args, env.HOST; each runs again".
type fieldLine struct {
	objects, fields []string
	// ending follows the fields, with its separator.
	ending string
}

// parts returns the objects and the rest of the line. The fields get their room as if there were only one object, and
// further objects get what remains.
func (l fieldLine) parts() (objects, change string) {
	if len(l.fields) > 0 {
		change = ": " + joinFitting(l.fields, itemWidth-len(l.objects[0]))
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
	first := lead + objects + ":"
	whole := first + " " + strings.Join(l.fields, ", ") + l.ending
	// If the names alone exceed the width, and the single line names every field, a break does not help.
	gainsNothing := len(first) > fullWidth && whole == lead+l.String()
	if len(whole) <= fullWidth || gainsNothing {
		return []string{whole}
	}

	// Fill the first line, but leave at least one field for the second.
	rest := l.fields
	for len(rest) > 1 && len(first+" "+rest[0]+",") <= fullWidth {
		first += " " + rest[0] + ","
		rest = rest[1:]
	}

	second := continuationOf(first) + " "
	return []string{first, second + joinWithin(rest, fullWidth-len(second+l.ending)) + l.ending}
}

// joinWithin joins as many items as fit into a length, but at least one, and counts the rest. Unlike [joinFitting], it
// leaves room for that count.
func joinWithin(all []string, room int) string {
	if whole := strings.Join(all, ", "); len(whole) <= room {
		return whole
	}
	return joinFitting(all, room-len(fmt.Sprintf(",  and %d more", len(all))))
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
