package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Widths of [Report.Text].
const (
	defaultColumns = 120
	// fewestColumns is what the table needs.
	fewestColumns = 40
)

// gap separates the columns of the table.
const gap = "  "

// Text prints the table of the components, the other resources, and the errors and warnings for a terminal.
func (r *Report) Text() string {
	columns := max(cmp.Or(r.Columns, defaultColumns), fewestColumns)
	lines := breakIntoLines(cmp.Or(r.Title, "Terraform plan")+": "+r.Headline(), columns)
	if table := textTable(r.Sections(), columns); len(table) > 0 {
		lines = append(append(lines, ""), table...)
	}
	lines = append(lines, r.otherLines(columns)...)

	for _, m := range slices.Concat(r.Errors(), r.Warnings()) {
		lines = append(append(lines, ""), breakIntoLines(capitalised(m.Severity)+": "+m.Summary, columns)...)
		for line := range strings.Lines(m.Text()) {
			lines = append(lines, breakIntoLines(gap+strings.TrimSuffix(line, "\n"), columns)...)
		}
	}
	return strings.Join(lines, "\n") + "\n"
}

// otherLines lists what the apply does besides the components. Terraform applies a saved plan without a prompt,
// so this may be the only place where the user sees that a database is replaced.
func (r *Report) otherLines(columns int) []string {
	var resources, invoked []string
	for _, other := range r.Others {
		if other.Action == actionInvoke {
			invoked = append(append(invoked, ""), breakIntoLines("Invokes "+other.Address, columns)...)
		} else {
			resources = append(resources, breakIntoLines(gap+other.Action+" "+other.Address, columns)...)
		}
	}

	if len(resources) == 0 {
		return invoked
	}
	return slices.Concat([]string{"", "Other resources:"}, resources, invoked)
}

// widestCells limits the columns before the last one, so that a long address leaves room for what to look at.
var widestCells = []int{40, 22, 14}

// textTable returns a line for each component, and further ones where a cell does not fit.
func textTable(sections []Section, columns int) []string {
	if len(sections) == 0 {
		return nil
	}

	rows := [][]string{{"COMPONENT", "VERSION", "RESTARTS"}}
	for _, s := range sections {
		rows = append(rows, []string{s.Address, s.Version, s.RestartedPods()})
	}

	// Each column is as wide as its widest cell, up to its limit. The last one, "LOOK AT", gets the remaining room.
	widths := make([]int, len(widestCells))
	room := columns
	for i, widest := range widestCells {
		for _, row := range rows {
			widths[i] = max(widths[i], min(columnsOf(onOneLine(row[i])), widest))
		}
		room -= widths[i] + len(gap)
	}
	// In a narrow terminal, the widest columns give way until the last one has 30% of the width.
	for ; room < columns*3/10; room++ {
		widths[slices.Index(widths, slices.Max(widths))]--
	}
	widths = append(widths, room)

	lines := textRow(append(rows[0], "LOOK AT"), widths)
	for i, s := range sections {
		lines = append(lines, textRow(append(rows[i+1], s.lookAt(room)), widths)...)
	}
	return lines
}

// lookAt returns the last cell of a component's row: its concerns, which are short texts such as "deletes Service web".
// It has the grave ones, and as many others as fit on the line, and counts the rest. Without concerns, it has the
// counts of the objects.
func (s Section) lookAt(room int) string {
	if len(s.Concerns) == 0 {
		return strings.TrimSuffix(s.Totals(), ".")
	}

	const countColumns = len("; 9 more")
	text := s.Concerns[0].Text
	for i, concern := range s.Concerns[1:] {
		remaining := len(s.Concerns) - 1 - i
		needed := columnsOf(text + "; " + concern.Text)
		if remaining > 1 {
			// Leave room to count the concerns after this one.
			needed += countColumns
		}

		// Warnings come before the ordinary changes, such as a new image, and their titles would fill the line. So a
		// row with warnings leaves nothing out. The note about adoptions stands in for warnings that the report lacks.
		mayOmit := !isGrave(concern) && s.Warnings == 0 && s.adoptionNote == ""
		if mayOmit && needed > room {
			return fmt.Sprintf("%s; %d more", text, remaining)
		}
		text += "; " + concern.Text
	}
	return text
}

// textRow returns the lines of one row of the table. A cell that is wider than its column continues on further lines.
func textRow(cells []string, widths []int) []string {
	var lines []string
	start := 0
	for i, cell := range cells {
		for j, part := range breakIntoLines(cell, widths[i]) {
			if j == len(lines) {
				lines = append(lines, "")
			}
			// An empty cell gets no padding, so that no line ends with spaces.
			if part != "" {
				lines[j] += strings.Repeat(" ", start-columnsOf(lines[j])) + part
			}
		}
		start += widths[i] + len(gap)
	}
	return lines
}

// onOneLine spells out what a terminal would interpret, such as an escape sequence in a key of for_each.
func onOneLine(text string) string { return strings.ReplaceAll(phrase.Visible(text), "\t", " ") }

// breakIntoLines makes a text safe for a terminal, and breaks it into lines of some columns, between words if it can.
// All lines have the indentation of the first.
func breakIntoLines(text string, columns int) []string {
	text = strings.TrimRight(onOneLine(text), " ")
	rest := strings.TrimLeft(text, " ")
	indent := strings.Repeat(" ", min(len(text)-len(rest), columns/2))

	var lines []string
	for {
		end := fittingBytes(rest, columns-len(indent))
		if end == len(rest) {
			return append(lines, indent+rest)
		}
		if space := strings.LastIndex(rest[:end+1], " "); space > 0 {
			end = space
		}
		lines = append(lines, indent+strings.TrimRight(rest[:end], " "))
		rest = strings.TrimLeft(rest[end:], " ")
	}
}

// fittingBytes returns the length of the start of a text that fits into some columns.
func fittingBytes(text string, columns int) int {
	for at, r := range text {
		columns -= runeColumns(r)
		if columns < 0 {
			return at
		}
	}
	return len(text)
}

func columnsOf(text string) (columns int) {
	for _, r := range text {
		columns += runeColumns(r)
	}
	return columns
}

// runeColumns returns the width of a character in a terminal. Chinese characters, for example, take two columns.
func runeColumns(r rune) int {
	if kind := width.LookupRune(r).Kind(); kind == width.EastAsianWide || kind == width.EastAsianFullwidth {
		return 2
	}
	return 1
}
