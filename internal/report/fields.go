package report

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Field is a field of an object that changes, or a list of fields if the path is empty.
type Field struct {
	Path  string
	Lines []diff.Line
}

// compared compares two objects as the attribute "objects" has them. An object that does not
// exist is "". There are no changes if the attribute has only digests.
func compared(before, after string, privacy diff.Privacy) []diff.Change {
	was, wasObject := decoded(before)
	is, isObject := decoded(after)
	if !wasObject || !isObject {
		return nil
	}
	return diff.Compare(privacy.Cover(was), privacy.Cover(is), diff.IntoLists)
}

// fieldsOf returns the lines about each change.
func fieldsOf(changes []diff.Change, privacy diff.Privacy) []Field {
	var fields []Field
	for _, c := range changes {
		switch name := c.Path.String(); {
		case slices.Contains(identity, name):
		case privacy.NoValues:
			fields = append(fields, Field{name, []diff.Line{{Sign: " ", Text: c.Verb()}}})
		default:
			fields = append(fields, Field{name, lineDiff(c)})
		}
	}
	return fields
}

// identity lists the fields that the ID of an object has already, or that its kind implies.
var identity = []string{".kind", ".metadata.name", ".metadata.namespace"}

// inOneList joins the fields of a new object that take one line each. The list has no path.
func inOneList(fields []Field) []Field {
	var list Field
	var long []Field
	for _, f := range fields {
		if len(f.Lines) > 1 {
			long = append(long, f)
			continue
		}
		for _, line := range f.Lines {
			list.Lines = append(list.Lines, diff.Line{Sign: line.Sign, Text: phrase.Visible(f.Path) + ": " + line.Text})
		}
	}
	if len(list.Lines) > 0 {
		long = append([]Field{list}, long...)
	}
	return long
}

// removeSigns turns the lines of fields into context, for a manifest that is compared with nothing.
func removeSigns(fields []Field) {
	for _, field := range fields {
		for i := range field.Lines {
			field.Lines[i].Sign = " "
		}
	}
}

// lineDiff prints both sides of a change. Texts of several lines are compared line by line, and lists item by item.
func lineDiff(c diff.Change) []diff.Line {
	var lines []diff.Line
	from, wasText := c.Before.(string)
	to, isText := c.After.(string)
	onlyTexts := (wasText || c.Before == nil) && (isText || c.After == nil)
	if onlyTexts && strings.Contains(from+to, "\n") {
		lines = c.Lines(textLines(from), textLines(to))
	}
	was := diff.ItemLines(c.Before)
	is := diff.ItemLines(c.After)
	if len(was) > 0 && len(is) > 0 {
		lines = c.Lines(was, is)
	}
	if len(lines) == 0 && c.HidesContext() && c.Verb() == "changed" {
		return []diff.Line{{Sign: " ", Text: c.Verb()}}
	}
	if len(lines) == 0 && wasText && isText {
		lines = diff.Excerpts(diff.JSON(from), diff.JSON(to))
	}
	if len(lines) == 0 {
		if c.Before != nil {
			lines = append(lines, diff.Line{Sign: "-", Text: diff.JSON(c.Before)})
		}
		if c.After != nil {
			lines = append(lines, diff.Line{Sign: "+", Text: diff.JSON(c.After)})
		}
	}
	for i := range lines {
		lines[i].Text = phrase.Visible(lines[i].Text)
	}
	return lines
}

// textLines splits a text into lines. A final line break does not count.
func textLines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

// decoded reads the JSON of an object. An empty text stands for one that does not exist.
func decoded(text string) (value any, ok bool) {
	value = jsonvalue.Object(text)
	return value, value != nil || text == ""
}
