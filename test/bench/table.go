package main

import (
	"fmt"
	"strings"
	"time"
	"unicode/utf8"
)

// A table is what one measurement has found.
type table struct {
	title string
	// text says in Markdown what was measured.
	text   string
	header []string
	// labels is the number of columns at the left that contain text.
	labels int
	rows   [][]string
	// plot is the part of the plot with these numbers, if there is one.
	plot []barGroup
	// losses say in Markdown where helm_release is ahead.
	losses []string
}

// markdown returns the table with its title and text.
func (t table) markdown() string {
	return fmt.Sprintf("## %s\n\n%s\n\n%s", t.title, t.text, t.grid())
}

// grid returns the header and the rows. The columns are aligned, so that a terminal can show them, too.
func (t table) grid() string {
	widths := make([]int, len(t.header))
	for _, row := range append([][]string{t.header}, t.rows...) {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell), 3)
		}
	}
	var out strings.Builder
	line := func(row []string) {
		for i, cell := range row {
			if i < t.labels {
				fmt.Fprintf(&out, "| %-*s ", widths[i], cell)
			} else {
				fmt.Fprintf(&out, "| %*s ", widths[i], cell)
			}
		}
		out.WriteString("|\n")
	}
	line(t.header)
	rule := make([]string, len(t.header))
	for i, width := range widths {
		rule[i] = strings.Repeat("-", width)
		if i >= t.labels {
			rule[i] = rule[i][1:] + ":"
		}
	}
	line(rule)
	for _, row := range t.rows {
		line(row)
	}
	return out.String()
}

func seconds(d time.Duration) string {
	return fmt.Sprintf("%.2f s", d.Seconds())
}

func milliseconds(d time.Duration) string {
	return fmt.Sprintf("%d ms", d.Milliseconds())
}

func ratio[T ~int64](ours, theirs T) string {
	return fmt.Sprintf("%.2f", float64(ours)/float64(theirs))
}

func megabytes(bytes int64) string {
	return fmt.Sprintf("%d MB", bytes/1e6)
}

const (
	withinBudget = ": within"
	overBudget   = ": OVER"
)

// verdicts counts the budgets that the table meets, and those that it misses.
func (t table) verdicts() (met, missed int) {
	grid := t.grid()
	return strings.Count(grid, withinBudget), strings.Count(grid, overBudget)
}

// budget returns a budget, and whether the measured number is within it.
func budget(limit string, within bool) string {
	if within {
		return limit + withinBudget
	}
	return limit + overBudget
}
