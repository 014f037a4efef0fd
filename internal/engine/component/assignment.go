package component

import (
	"fmt"
	"strings"
)

// The attributes with assignments.
const (
	SetInput          = "set"
	SetListInput      = "set_list"
	SetSensitiveInput = "set_sensitive"
)

// AssignmentType says how the value of an [Assignment] is read.
type AssignmentType string

// The types, as in helm_release.
const (
	// AssignAuto recognises whole numbers, booleans and null, like Helm's --set.
	AssignAuto AssignmentType = "auto"
	// AssignString keeps them as texts, like Helm's --set-string.
	AssignString AssignmentType = "string"
	// AssignLiteral reads the value as YAML, and the name as one key instead of a path.
	AssignLiteral AssignmentType = "literal"
)

// Assignment sets the value at one path, in the syntax of Helm's --set.
type Assignment struct {
	// Attribute and Index say where the configuration has the entry.
	Attribute   string
	Index       int
	Name, Value string
	Type        AssignmentType
}

// String names the entry without its value, which can be secret.
func (a Assignment) String() string { return fmt.Sprintf("%s[%d] (%q)", a.Attribute, a.Index, a.Name) }

// DropsBackslash reports whether Helm drops a backslash of the value that escapes nothing. Commas,
// backslashes and the braces of a list have to be escaped, so a backslash before them is intended.
func (a Assignment) DropsBackslash() bool {
	if a.Type == AssignLiteral {
		// A literal value does not pass Helm's parser for --set.
		return false
	}

	// Remove the intended escapes, and look for a backslash that remains. The pairs are those of strings.NewReplacer.
	escapes := []string{`\\`, "", `\,`, ""}
	if strings.HasPrefix(strings.TrimPrefix(a.Value, `\`), "{") {
		// Helm only reads a value as a list, such as {a,b}, if it begins with a brace. A user who means the text writes
		// \{a\,b\}, so that first brace may be escaped, too.
		escapes = append(escapes, `\{`, "", `\}`, "")
	}
	return strings.Contains(strings.NewReplacer(escapes...).Replace(a.Value), `\`)
}
