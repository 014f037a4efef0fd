package overview

import (
	"fmt"
	"slices"
	"strings"
)

// listWidth is the length up to which a line of the overview lists things. It counts the rest.
const listWidth = 130

// itemWidth is like listWidth, for lines that should fit into 120 columns with Terraform's indentation and their count.
const itemWidth = 88

// titledList returns a title with as many items as fit on its line, but at least one. Without items, there is no line.
func titledList(title string, all []string) []string {
	if len(all) == 0 {
		return nil
	}
	return []string{title + ": " + joinFitting(all, listWidth-len(title+": "))}
}

// joinFitting joins as many items as fit into a length, but at least one, and counts the rest.
func joinFitting(all []string, room int) string {
	return joinFirst(all, countFitting(all, room))
}

// countFitting returns how many items [joinFitting] names.
func countFitting(all []string, room int) int {
	length := len(all[0])
	for i, item := range all[1:] {
		if length+len(item) > room {
			return i + 1
		}
		length += len(", " + item)
	}
	return len(all)
}

// joinFirst joins the first n items, and counts the rest.
func joinFirst(all []string, n int) string {
	line := strings.Join(all[:n], ", ")
	if n < len(all) {
		line += fmt.Sprintf(" and %d more", len(all)-n)
	}
	return line
}

// heightOf returns the number of lines after [Wrap].
func heightOf(lines []string) (height int) {
	for _, line := range lines {
		height += len(Wrap(line))
	}
	return height
}

// section is a line with the indented lines below it.
type section struct {
	title string
	items []string
	// omitted counts what the section does not name.
	omitted int
}

// omittedLine ends a section that does not name everything.
const omittedLine = "  and %d more"

// shortenSections shortens lines to a limit, as far as it can: each section keeps at least one line. The longest
// sections give up their last items, and count them. A single item takes one line with its title, if there is nothing
// else or no room.
func shortenSections(lines []string, limit int) []string {
	if len(lines) == 2 && strings.HasSuffix(lines[0], ":") {
		// There is only one title with one item.
		return []string{joinSection(lines)}
	}

	var sections []*section
	for _, line := range lines {
		if strings.HasPrefix(line, " ") {
			last := sections[len(sections)-1]
			last.items = append(last.items, line)
		} else {
			sections = append(sections, &section{title: line})
		}
	}

	height := len(lines)
	for height > limit {
		longest := slices.MaxFunc(sections, func(a, b *section) int { return len(a.items) - len(b.items) })
		if len(longest.items) <= 1 {
			break
		}
		// The first omitted item saves no line, because the count takes its place.
		if longest.omitted > 0 {
			height--
		}
		longest.omitLast()
	}

	// If that was not enough, join sections into one line each, beginning with the last.
	var all []string
	for _, s := range slices.Backward(sections) {
		own := s.lines()
		if height > limit {
			height = height - len(own) + 1
			own = []string{joinSection(own)}
		}
		all = append(own, all...)
	}
	return all
}

func (s *section) lines() []string {
	lines := append([]string{s.title}, s.items...)
	if s.omitted > 0 {
		lines = append(lines, fmt.Sprintf(omittedLine, s.omitted))
	}
	return lines
}

// joinSection returns the lines of a section as one, such as "Title: a; b".
func joinSection(lines []string) string {
	text := lines[0]
	for _, line := range lines[1:] {
		if !strings.HasSuffix(text, ":") {
			text += ";"
		}
		text += " " + strings.TrimSpace(line)
	}
	return text
}

// omitLast counts the last item instead of naming it. That item may be a count itself.
func (s *section) omitLast() {
	last := len(s.items) - 1
	n := 0
	if _, err := fmt.Sscanf(s.items[last], omittedLine, &n); err != nil {
		n = 1
	}

	s.items = s.items[:last]
	s.omitted = s.omitted + n
}

// orderedGroups collects values by key, and keeps the keys in the order of their first use.
type orderedGroups[K comparable] struct {
	keys   []K
	values map[K][]string
}

func (g *orderedGroups[K]) add(key K, value string) {
	if g.values == nil {
		g.values = map[K][]string{}
	}
	if g.values[key] == nil {
		g.keys = append(g.keys, key)
	}
	g.values[key] = append(g.values[key], value)
}
