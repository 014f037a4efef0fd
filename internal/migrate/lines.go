package migrate

import (
	"slices"
	"strings"
)

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

// lineStart returns where the line with an offset begins.
func (f *file) lineStart(at int) int { return strings.LastIndexByte(f.source[:at], '\n') + 1 }

// indentation returns the white space at the start of the line with an offset.
func (f *file) indentation(at int) string {
	line := f.source[f.lineStart(at):at]
	return line[:len(line)-len(strings.TrimLeft(line, " \t"))]
}

// leadingStart returns where the comments begin that stand directly before or above an offset.
func (f *file) leadingStart(at int) int {
	for _, c := range slices.Backward(f.comments) {
		if c.to > at {
			continue
		}

		// Code or a blank line ends the comments. A comment after code in its line belongs to that code.
		gap := f.source[c.to:at]
		isSeparated := !isBlank(gap) || strings.Count(gap, "\n") > 1
		if isSeparated || !isBlank(f.source[f.lineStart(c.from):c.from]) {
			break
		}
		at = c.from
	}
	return at
}

// trailingEnd returns where the comments end that follow an offset in the same line.
func (f *file) trailingEnd(at int) int {
	for _, c := range f.comments {
		if c.from >= at && strings.Trim(f.source[at:c.from], " \t") == "" {
			at = c.to
		}
	}
	return at
}

// withComments extends the span of an argument or a block to the comments that belong to it.
func (f *file) withComments(s span) span { return span{f.leadingStart(s.from), f.trailingEnd(s.to)} }

// commentsIn returns the comments in a span, each with a line break. It omits those in the copied spans.
func (f *file) commentsIn(s span, copied ...span) string {
	var text strings.Builder
	for _, c := range f.comments {
		if s.contains(c) && !slices.ContainsFunc(copied, func(other span) bool { return other.contains(c) }) {
			text.WriteString(f.source[c.from:c.to] + "\n")
		}
	}
	return text.String()
}

// removals returns the edits that remove spans with their lines, and the blank lines that would be left over.
func (f *file) removals(spans []span) []edit {
	var edits []edit
	for _, s := range slices.SortedFunc(slices.Values(spans), func(a, b span) int { return a.from - b.from }) {
		rest, _, _ := strings.Cut(f.source[s.to:], "\n")
		start := f.lineStart(s.from)
		if isBlank(f.source[start:s.from]) && isBlank(rest) {
			// Nothing else is in its lines, so remove the indentation and the line break, too.
			s = span{start, s.to + len(rest) + 1}
		}

		last := len(edits) - 1
		if last >= 0 && isBlank(f.source[edits[last].to:s.from]) {
			// Only white space separates it from the previous span, so one edit removes both.
			edits[last].to = s.to
			continue
		}
		edits = append(edits, edit{span: s})
	}

	for i, e := range edits {
		if e.from != f.lineStart(e.from) {
			continue // The line remains, because it has other code.
		}

		above := f.source[f.lineStart(e.from-1):e.from]
		below, _, _ := strings.Cut(f.source[e.to:], "\n")
		switch {
		case isBlank(above) && (isBlank(below) || strings.HasPrefix(strings.TrimSpace(below), "}")):
			// Two blank lines would meet, or the block would end with one.
			edits[i].from -= len(above)
		case isBlank(below) && strings.HasSuffix(strings.TrimSpace(above), "{"):
			// The block would begin with a blank line.
			edits[i].to += len(below) + 1
		}
	}
	return edits
}
