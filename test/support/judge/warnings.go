package judge

import (
	"regexp"
	"slices"
	"strings"
)

// warning is a warning without the lines that Terraform adds. address is that of its resource; it can be empty.
type warning struct {
	title, address string
	lines          []string
}

type warnings []warning

func readWarnings(text string) (all warnings) {
	inside := false
	for line := range strings.SplitSeq(text, "\n") {
		if title, begins := strings.CutPrefix(line, warningPrefix); begins {
			all, inside = append(all, warning{title: strings.TrimSpace(title)}), true
			continue
		}
		inside = inside && !endOfWarning.MatchString(line)
		if !inside {
			continue
		}
		last := &all[len(all)-1]
		if found := sourceLine.FindStringSubmatch(line); found != nil {
			last.address = found[1]
		} else {
			last.lines = append(last.lines, line)
		}
	}
	return all
}

func (all warnings) titled(title *regexp.Regexp) warnings {
	return slices.DeleteFunc(slices.Clone(all), func(w warning) bool { return !title.MatchString(w.title) })
}

// aboutChanges returns what the warnings say about changes that only the cluster knows.
func (all warnings) aboutChanges() warnings {
	var removals warning
	isRemoved := false
	for _, line := range all.titled(titleEdits).allLines() {
		if indentOf(line) <= 1 {
			isRemoved = removedRow.MatchString(line) || isRemoved && omittedObject.MatchString(line)
		}
		if isRemoved {
			removals.lines = append(removals.lines, line)
		}
	}
	return append(all.titled(titleChanges), removals)
}

// of returns the warnings about a component. Those about a resource without a configuration have no address.
func (all warnings) of(c *component) warnings {
	return slices.DeleteFunc(slices.Clone(all), func(w warning) bool {
		if w.address != "" {
			return w.address != c.address
		}
		return !slices.ContainsFunc(c.names, func(name string) bool { return strings.Contains(w.title+" ", name+" ") })
	})
}

// statements returns the indented lines, and the sentences of the others, which Terraform may have wrapped.
func (w warning) statements() (all []string) {
	var prose []string
	for _, line := range w.lines {
		if indentOf(line) > 0 {
			all = append(all, line)
		} else {
			prose = append(prose, line)
		}
	}
	return append(all, strings.SplitAfter(strings.Join(prose, " "), ". ")...)
}

func (all warnings) statements() (found []string) {
	for _, w := range all {
		found = append(found, w.statements()...)
	}
	return found
}

func (w warning) says(what *regexp.Regexp) bool {
	return slices.ContainsFunc(w.statements(), what.MatchString)
}

func (all warnings) say(what *regexp.Regexp) bool {
	return slices.ContainsFunc(all, func(w warning) bool { return w.says(what) })
}

func (all warnings) allLines() (lines []string) {
	for _, w := range all {
		lines = append(lines, w.lines...)
	}
	return lines
}

// list reports whether a line of the warnings begins with an object, or counts further ones.
func (all warnings) list(id ID) bool {
	return slices.ContainsFunc(all.allLines(), func(line string) bool { return beginsWith(line, id) || omittedObject.MatchString(line) })
}

// subjectOf returns the object with which a row begins. A line without indentation is part of a sentence.
func subjectOf(line string) (ID, bool) {
	if indentOf(line) == 0 {
		return ID{}, false
	}
	first, _, _ := strings.Cut(strings.TrimLeft(line, " ~"), " ")
	return ParseID(strings.TrimSuffix(first, ":"))
}

func beginsWith(line string, id ID) bool {
	subject, ok := subjectOf(line)
	return ok && subject.is(id)
}

// mentions reports whether a line has the key of an object.
func mentions(line string, id ID) bool {
	return slices.ContainsFunc(strings.Fields(line), func(word string) bool {
		found, ok := ParseID(strings.Trim(word, "(),.:;"))
		return ok && found.is(id)
	})
}

// cover reports whether the warnings name a field of an object, a part of it, or what contains it. A warning that
// names no field of the object is about all of them.
func (all warnings) cover(id ID, path string) bool {
	lines := all.allLines()
	for i, line := range lines {
		if omittedObject.MatchString(line) {
			return true
		}
		if !beginsWith(line, id) {
			continue
		}
		end := i + 1
		for end < len(lines) && indentOf(lines[end]) > indentOf(line) {
			end++
		}
		var paths []string
		for _, below := range lines[i+1 : end] {
			if found := fieldLine.FindStringSubmatch(below); found != nil {
				paths = append(paths, found[1])
			}
		}
		related := slices.ContainsFunc(paths, func(named string) bool { return overlap(path, named) })
		if len(paths) == 0 || related || slices.ContainsFunc(lines[i+1:end], omittedFields.MatchString) {
			return true
		}
	}
	return false
}
