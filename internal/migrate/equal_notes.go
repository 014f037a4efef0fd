package migrate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// NoteLines returns the notes for printing. Equal ones appear once, with their number and their places, because a
// shared module can pass the same option to a hundred releases. Each release or module that stays keeps its own line.
func (r *Result) NoteLines() []string {
	var groups [][]Note
	for _, note := range r.Notes {
		i := slices.IndexFunc(groups, func(group []Note) bool { return group[0].Text == note.Text })
		// The user has to act on each release that is not converted, and on each remote module with releases.
		needsOwnLine := note.Stays || strings.HasPrefix(note.Subject, "module.")
		if i < 0 || needsOwnLine {
			groups = append(groups, []Note{note})
		} else {
			groups[i] = append(groups[i], note)
		}
	}

	var lines []string
	for _, group := range groups {
		lines = append(lines, group[0].String())
		if len(group) > 1 {
			lines = append(lines, fmt.Sprintf("  This note applies %d times: %s", len(group), locations(group)))
		}
	}
	return lines
}

// locations returns the places of sorted notes, such as "a.tf:4, 19, b.tf:7".
func locations(notes []Note) string {
	var all []string
	var last Note
	for _, note := range notes {
		if note.File != last.File {
			all = append(all, fmt.Sprintf("%s:%d", note.File, note.Line))
		} else if note.Line != last.Line {
			all = append(all, strconv.Itoa(note.Line))
		}
		last = note
	}
	return strings.Join(all, ", ")
}
