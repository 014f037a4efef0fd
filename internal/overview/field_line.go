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

// parts returns the objects and the rest of the line. Further objects take no room from the fields.
func (l fieldLine) parts() (objects, change string) {
	if len(l.fields) > 0 {
		change = ": " + fitting(l.fields, itemWidth-len(l.objects[0]))
	}
	change += l.ending
	return fitting(l.objects, width-len(change)), change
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

// continued returns up to two lines. lead is the title or the indentation of the first one.
func (l fieldLine) continued(lead string) []string {
	objects, _ := l.parts()
	first := lead + objects + ":"
	whole := first + " " + strings.Join(l.fields, ", ") + l.ending
	gainsNothing := len(first) > fullWidth && whole == lead+l.String()
	if len(whole) <= fullWidth || gainsNothing {
		return []string{whole}
	}
	rest := l.fields
	for len(rest) > 1 && len(first+" "+rest[0]+",") <= fullWidth {
		first += " " + rest[0] + ","
		rest = rest[1:]
	}
	second := continuationOf(first) + " "
	return []string{first, second + within(rest, fullWidth-len(second+l.ending)) + l.ending}
}

// within is like [fitting], but the count of the rest has to fit, too.
func within(all []string, room int) string {
	if whole := strings.Join(all, ", "); len(whole) <= room {
		return whole
	}
	return fitting(all, room-len(fmt.Sprintf(",  and %d more", len(all))))
}

// withSecondLines gives the room that a finished overview has left to its fields. So they push out no other line.
func withSecondLines(lines []string, candidates []fieldLine) []string {
	for _, candidate := range candidates {
		single := candidate.String()
		i := slices.IndexFunc(lines, func(line string) bool { return strings.HasSuffix(line, " "+single) })
		if i < 0 || len(candidate.fields) == 0 {
			continue
		}
		longer := slices.Concat(lines[:i], candidate.continued(strings.TrimSuffix(lines[i], single)), lines[i+1:])
		if heightOf(longer) <= maxLines {
			lines = longer
		}
	}
	return lines
}
