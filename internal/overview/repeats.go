package overview

import (
	"strings"
)

// shortestRepeat is the number of printed lines from which "details" refers to a block instead of repeating it.
const shortestRepeat = 5

// These are the words of a reference, as in ".spec.b: as shown for ConfigMap/shop/web at .spec.a".
const (
	asShownFor = ": as shown for "
	atPath     = " at "
)

// passage is a line of "details". If that is the path of a field, the passage also has the lines of the field's diff.
type passage struct {
	// object is the heading above the line.
	object string
	line   string
	// path is empty unless the line is a field's path, with its diff in block.
	path  string
	block []string
}

// passagesOf splits the lines of "details". A path is indented by two spaces, and its diff by more.
func passagesOf(lines []string) []passage {
	var all []passage
	var object string
	for _, line := range lines {
		// An unchanged, empty line of a text has lost its indentation.
		isInBlock := line == "" || strings.HasPrefix(line, "    ")
		if last := len(all) - 1; isInBlock && last >= 0 && all[last].path != "" {
			all[last].block = append(all[last].block, line)
			continue
		}

		if !strings.HasPrefix(line, " ") {
			object = line
		}
		p := passage{object: object, line: line}
		if strings.HasPrefix(line, "  .") && strings.HasSuffix(line, ":") {
			p.path = line[len("  ") : len(line)-len(":")]
		}
		all = append(all, p)
	}
	return all
}

// WithoutRepeats returns the lines of "details" with each long diff only once. A later field with the same diff keeps
// its object's heading and its path, and refers to the first one. It compares only what is printed, so a reference
// does not tell whether masked values are equal.
func WithoutRepeats(lines []string) []string {
	var shortened []string
	first := map[string]passage{}
	for _, p := range passagesOf(lines) {
		text := strings.Join(p.block, "\n")
		earlier, isRepeat := first[text]
		if !isRepeat && heightOf(p.block) >= shortestRepeat {
			first[text] = p
		}

		// A reference that is wrapped is hard to follow.
		if reference := p.referenceTo(earlier); isRepeat && len(reference) <= LineLimit {
			shortened = append(shortened, reference)
		} else {
			shortened = append(append(shortened, p.line), p.block...)
		}
	}
	return shortened
}

// referenceTo returns the line that replaces a passage. It has the path of the earlier one only if that differs.
func (p passage) referenceTo(earlier passage) string {
	line := "  " + p.path + asShownFor + earlier.object
	if earlier.path != p.path {
		line += atPath + earlier.path
	}
	return line
}
