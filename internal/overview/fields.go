package overview

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Field is a changed field of an object, as the report prints it.
type Field struct {
	Path  string      `json:"path"`
	Lines []diff.Line `json:"lines"`
	// Hides means that the lines leave out a part of the value.
	Hides bool `json:"hides,omitempty"`
	// Inputs name the arguments that the hidden parts come from, such as values.db.host. None repeats a secret.
	Inputs []string `json:"inputs,omitempty"`
	// Change is what the lines are made of. It is empty for permissions.
	Change diff.Change `json:"-"`
}

// PermissionsPath is the path of the [Field] with what a role or binding gains and loses.
const PermissionsPath = "permissions"

// Fields compares the planned object with a key to its former JSON, which is empty for a new one. The fields of a deleted
// object are only its permissions. The changes of version labels go to labels.
func (c Change) Fields(key, before string, labels *Labels) []Field {
	// For a role or binding, what it gains and loses replaces the diff of its rules and subjects.
	permissions := c.Permissions(key)
	if c.After[key] == "" {
		return permissions.fields(false)
	}

	privacy := c.Privacy(key)
	changes, same := permissions.Without(compareObjects(before, c.After[key], privacy))
	if before != "" {
		changes = labels.Without(changes, privacy)
	}

	fields := permissions.fields(same && before != "")
	for _, change := range changes {
		field := Field{Path: change.Path.String(), Hides: privacy.NoValues || change.HidesValues(), Change: change}
		switch schema, isSchema := c.SchemaAt(key, field.Path); {
		case slices.Contains(identityFields, field.Path):
			continue
		case isSchema:
			field.Lines = ContextLines(schema.Brief()...)
		case privacy.NoValues:
			field.Lines = ContextLines(change.Verb())
		default:
			field.Lines = LinesOf(change)
		}
		fields = append(fields, field)
	}
	return fields
}

// fields returns what a role or binding gains and loses, as one field or none. same means that it grants the same as
// before, although its rules or subjects are written differently.
func (p Permissions) fields(same bool) []Field {
	lines := p.Lines()
	if same {
		lines = ContextLines(SamePermissions)
	}
	if len(lines) == 0 {
		return nil
	}
	return []Field{{Path: PermissionsPath, Lines: lines}}
}

// ContextLines returns texts as lines of a diff that neither add nor remove anything.
func ContextLines(texts ...string) []diff.Line {
	lines := make([]diff.Line, len(texts))
	for i, text := range texts {
		lines[i] = diff.Line{Sign: " ", Text: text}
	}
	return lines
}

// compareObjects compares two objects as the attribute "objects" has them, with their secrets hidden. An object that
// does not exist is "". There are no changes if a text is no JSON object, such as a digest.
func compareObjects(before, after string, privacy diff.Privacy) []diff.Change {
	was := jsonvalue.Object(before)
	is := jsonvalue.Object(after)
	if (was == nil && before != "") || is == nil {
		return nil
	}
	return diff.Compare(privacy.Cover(was), privacy.Cover(is), diff.IntoLists)
}

// identityFields lists the fields that the ID of an object has already, or that its kind implies.
var identityFields = []string{".kind", ".metadata.name", ".metadata.namespace"}

// comparedLines returns the lines of a change whose sides can be compared piece by piece, and nothing for any other.
func comparedLines(c diff.Change) (lines []diff.Line) {
	// A text of several lines is compared line by line, also if it is new or removed.
	from, wasText := c.Before.(string)
	to, isText := c.After.(string)
	onlyTexts := (wasText || c.Before == nil) && (isText || c.After == nil)
	if onlyTexts && strings.Contains(from+to, "\n") {
		lines = c.Lines(func(side any) []string {
			text, _ := side.(string)
			return textLines(text)
		})
	}

	// Two lists are compared item by item.
	if len(diff.ItemLines(c.Before)) > 0 && len(diff.ItemLines(c.After)) > 0 {
		lines = c.Lines(diff.ItemLines)
	}
	if len(lines) == 0 && c.HasGaps() && c.Verb() == "changed" && diff.JSON(c.Before) == diff.JSON(c.After) {
		// Only hidden text differs.
		lines = c.Lines(func(side any) []string { return []string{diff.JSON(side)} })
	}
	return lines
}

// LinesOf prints both sides of a change, in the first form that gives any lines.
func LinesOf(c diff.Change) []diff.Line {
	lines := comparedLines(c)
	from, wasText := c.Before.(string)
	to, isText := c.After.(string)
	if len(lines) == 0 && c.HidesContext() && c.Verb() == "changed" {
		// The value has a text of several lines that is masked in part. The forms below would print its unchanged
		// lines, which may have a second secret that no search has recognised.
		return []diff.Line{{Sign: " ", Text: c.Verb()}}
	}
	if len(lines) == 0 && wasText && isText {
		// Of a long line, only the changed parts are printed.
		lines = diff.Excerpts(diff.JSON(from), diff.JSON(to))
	}
	if len(lines) == 0 {
		// Any other value is printed as a whole.
		if c.Before != nil {
			lines = append(lines, diff.Line{Sign: "-", Text: diff.JSON(c.Before)})
		}
		if c.After != nil {
			lines = append(lines, diff.Line{Sign: "+", Text: diff.JSON(c.After)})
		}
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
