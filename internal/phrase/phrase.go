// Package phrase words numbers, lists and durations for messages. The engine and the report share it.
package phrase

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
)

// Counted returns a number with its noun in the singular or plural.
func Counted(n int, one, many string) string {
	return fmt.Sprintf("%d %s", n, Plural(n, one, many))
}

// Plural returns the form of a noun that matches a number.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// SortedList sorts the texts in place, and returns them as [Listed] does.
func SortedList(texts []string) string {
	slices.Sort(texts)
	return Listed(texts)
}

// ShortDuration returns a duration without trailing parts that are zero: "10m" for "10m0s", and "1h" for "1h0m0s".
func ShortDuration(d time.Duration) string {
	text := d.String()
	if strings.HasSuffix(text, "m0s") {
		text = strings.TrimSuffix(text, "0s")
	}
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return text
}

// Listed joins names for a sentence. It counts those after the tenth.
func Listed(names []string) string { return FirstOf(names, 10) }

// FirstOf joins at most n names and counts the rest, as in "a, b and 3 more".
func FirstOf(names []string, n int) string {
	if len(names) <= n {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:n], ", "), len(names)-n)
}

// FirstLines returns at most n lines, and a further one that counts the rest.
func FirstLines(lines []string, n int) []string {
	if len(lines) <= n {
		return lines
	}
	return append(lines[:n:n], fmt.Sprintf("and %d more", len(lines)-n))
}

// Titled indents lines below a title. Without lines there is no title.
func Titled(title string, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	return append([]string{title}, Indented("  ", lines)...)
}

// Indented returns the lines with a prefix.
func Indented(prefix string, lines []string) (all []string) {
	for _, line := range lines {
		all = append(all, prefix+line)
	}
	return all
}

// Visible replaces characters that cannot be seen, such as control characters and those that change
// the direction of text, by their codes.
func Visible(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r == '\t' || unicode.IsPrint(r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}
