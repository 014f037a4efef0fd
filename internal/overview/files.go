package overview

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// OfFiles returns the lines of the overview of a component_blueprint: the files that differ, and how many of their
// lines. It prints no content, because Terraform does not tell a provider which files are sensitive.
func OfFiles(before, after map[string]string) []string {
	var changed, removed, added []string
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if text, stays := after[name]; !stays {
			removed = append(removed, name)
		} else if text != before[name] {
			changed = append(changed, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if _, existed := before[name]; !existed {
			added = append(added, name)
		}
	}

	var counts, lines []string
	for _, part := range []struct {
		title, action string
		names         []string
		describe      func(name string) string
	}{
		{"Changed:", "change", changed, func(name string) string {
			return countChangedLines(linesOf(before[name]), linesOf(after[name]))
		}},
		{"Removed:", "remove", removed, func(name string) string { return countedLines(len(linesOf(before[name]))) }},
		{"New:", "add", added, func(name string) string { return countedLines(len(linesOf(after[name]))) }},
	} {
		if len(part.names) == 0 {
			continue
		}

		// Files beyond the height of an overview are only counted in the end, so they need no costly comparison.
		items := slices.Clone(part.names)
		for i, name := range items[:min(len(items), maxLines)] {
			items[i] = phrase.Visible(name) + ": " + part.describe(name)
		}
		counts = append(counts, phrase.Counted(len(items), "file", "files")+" to "+part.action)
		lines = append(lines, phrase.Titled(part.title, items)...)
	}

	if len(counts) == 0 {
		return nil
	}
	heading := Change{Counts: strings.Join(counts, ", ")}.heading()
	return append([]string{heading}, shortenSections(lines, maxLines-1)...)
}

func linesOf(text string) []string { return slices.Collect(strings.Lines(text)) }

func countedLines(n int) string { return phrase.Counted(n, "line", "lines") }

// maxMatchedLines limits the exact comparison of two files, whose time grows with the square of their lines.
const maxMatchedLines = 3000

// countChangedLines counts the lines that a file gains and loses. In a very long change, it misses lines that move.
func countChangedLines(before, after []string) string {
	// Drop the lines with which both files begin and end.
	for len(before) > 0 && len(after) > 0 && before[0] == after[0] {
		before = before[1:]
		after = after[1:]
	}
	for len(before) > 0 && len(after) > 0 && before[len(before)-1] == after[len(after)-1] {
		before = before[:len(before)-1]
		after = after[:len(after)-1]
	}

	same := 0
	bound := ""
	if len(before)*len(after) > maxMatchedLines*maxMatchedLines {
		// The files differ, so at least one line counts as changed, even if the lines only change places.
		same = min(commonLines(before, after), max(len(before), len(after))-1)
		bound = "at least "
	} else {
		for _, block := range difflib.NewMatcher(before, after).GetMatchingBlocks() {
			same += block.Size
		}
	}
	return fmt.Sprintf("%s%s added, %d removed", bound, countedLines(len(after)-same), len(before)-same)
}

// commonLines counts the lines that two files share, in any order.
func commonLines(before, after []string) (common int) {
	unmatched := map[string]int{}
	for _, line := range before {
		unmatched[line]++
	}

	for _, line := range after {
		if unmatched[line] > 0 {
			unmatched[line]--
			common++
		}
	}
	return common
}
