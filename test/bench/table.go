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

// withoutTargets drops the columns with the project's own targets, which only the terminal shows.
func (t table) withoutTargets() table {
	published := table{title: t.title, text: t.text, labels: t.labels, rows: make([][]string, len(t.rows))}
	for column, name := range t.header {
		if name == "Target" || name == "Budget" {
			continue
		}
		published.header = append(published.header, name)
		for i, row := range t.rows {
			published.rows[i] = append(published.rows[i], row[column])
		}
	}
	return published
}

// budget returns a budget, and whether the measured number is within it.
func budget(limit string, within bool) string {
	if within {
		return limit + ": within"
	}
	return limit + ": OVER"
}
