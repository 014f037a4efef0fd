package diff

import (
	"regexp"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
)

const (
	// longLine is the length above which a changed line is cut to its changed parts.
	longLine = 160
	// contextWords and contextRunes limit the unchanged text on each side of such a part.
	contextWords = 3
	contextRunes = 30
)

// word matches a part of a line up to the next separator.
var word = regexp.MustCompile(`[^ ,;&]*[ ,;&]|[^ ,;&]+`)

// Excerpts returns the old and the new form of a line. If they are long, it returns a pair for each part
// that differs instead, and "…" stands for the rest.
func Excerpts(from, to string) []Line {
	bothShort := len(from) <= longLine && len(to) <= longLine
	if bothShort || from == to { // Equal lines have no part that differs.
		return []Line{{"-", from}, {"+", to}}
	}

	// Compare the words. Each group has neighbouring changes, and some unchanged words around them.
	// In a group, I1 and I2 are a range of the old words, and J1 and J2 of the new ones.
	was := word.FindAllString(from, -1)
	is := word.FindAllString(to, -1)
	var lines []Line
	for _, group := range difflib.NewMatcher(was, is).GetGroupedOpCodes(contextWords) {
		first := group[0]
		last := group[len(group)-1]
		a := []rune(strings.Join(was[first.I1:last.I2], ""))
		b := []rune(strings.Join(is[first.J1:last.J2], ""))

		// A word can be long itself, such as base64. So also cut the unchanged characters at both ends.
		head, tail := commonEnds(a, b)
		head = max(head-contextRunes, 0)
		tail = max(tail-contextRunes, 0)

		// Mark each end at which words or characters are left out.
		var before, after string
		if first.I1 > 0 || head > 0 {
			before = "…"
		}
		if last.I2 < len(was) || tail > 0 {
			after = "…"
		}
		lines = append(lines,
			Line{"-", before + string(a[head:len(a)-tail]) + after},
			Line{"+", before + string(b[head:len(b)-tail]) + after},
		)
	}
	return lines
}

// commonEnds counts the characters or lines with which two texts begin and end alike. These do not overlap.
func commonEnds[T comparable](a, b []T) (head, tail int) {
	shortest := min(len(a), len(b))
	for head < shortest && a[head] == b[head] {
		head++
	}
	for head+tail < shortest && a[len(a)-1-tail] == b[len(b)-1-tail] {
		tail++
	}
	return head, tail
}

// asContext cuts a long line that does not change.
func asContext(line string) string {
	if len(line) <= longLine {
		return line
	}
	return strings.ToValidUTF8(line[:longLine], "") + "…"
}
