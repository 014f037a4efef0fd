package postbuild

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/envsubst/parse"
)

// errMalformed means that Flux's library has failed for a text. [malformedError] words the message for the user.
var errMalformed = errors.New("malformed")

// uses are the variables in a text, by name. The value is true if the variable must be defined,
// because it is used without a default.
type uses map[string]bool

// String lists the names.
func (u uses) String() string { return strings.Join(slices.Sorted(maps.Keys(u)), ", ") }

// undefined returns the names of the required variables without a value.
func (u uses) undefined(values map[string]string) []string {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(u)) {
		if _, ok := values[name]; !ok && u[name] {
			names = append(names, name)
		}
	}
	return names
}

// addFields adds the variables in all keys and strings of a value. It reports whether all are well-formed, and
// stops at the first text that is not.
func (u uses) addFields(value any) bool {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			if !u.addFields(key) || !u.addFields(item) {
				return false
			}
		}
	case []any:
		return !slices.ContainsFunc(v, func(item any) bool { return !u.addFields(item) })
	case string:
		if !strings.Contains(v, "$") {
			return true
		}
		found, err := usesOf(v)
		for name, required := range found {
			u[name] = u[name] || required
		}
		return err == nil
	}
	return true
}

// usesOf finds the variables of a text. A panic of the parser is an error.
func usesOf(text string) (found uses, err error) {
	defer func() {
		if recover() != nil {
			found = nil
			err = errMalformed
		}
	}()

	// The parser would stop at a NUL character, so it gets each part on its own.
	found = uses{}
	for part := range strings.SplitSeq(text, endOfText) {
		tree, err := parse.Parse(part)
		if err != nil {
			return nil, errMalformed
		}
		found.add(tree.Root)
	}
	return found, nil
}

// parsedParts parses the parts of a well-formed text between its NUL characters.
func parsedParts(text string) (roots []parse.Node) {
	for part := range strings.SplitSeq(text, endOfText) {
		if tree, err := parse.Parse(part); err == nil {
			roots = append(roots, tree.Root)
		}
	}
	return roots
}

// add adds the variables of a parsed text, also nested ones, as in ${A:-${B}}. A FuncNode is one ${…}:
// Param is the variable, and Name is the operator.
func (u uses) add(node parse.Node) {
	switch node := node.(type) {
	case *parse.ListNode:
		for _, inner := range node.Nodes {
			u.add(inner)
		}
	case *parse.FuncNode:
		u[node.Param] = u[node.Param] || !hasDefault(node.Name)
		for _, inner := range node.Args {
			u.add(inner)
		}
	}
}

// hasDefault reports whether an operator works without a value, as ":-" does in ${A:-x}. ${A} has no operator,
// and ":" alone takes a substring, as in ${A:1:3}. ":?" counts, because [checkShellForms] judges ${A:?x}.
func hasDefault(operator string) bool {
	return operator != "" && strings.Trim(operator, ":-+=?") == "" && operator != ":"
}

// undefinedError returns the error for variables without a value. It names a field for each.
func undefinedError(content map[string]any, names []string, opts Options) error {
	places := make([]string, len(names))
	for i, name := range names {
		places[i] = name
		if field := fieldWith(content, func(text string) bool { return usesName(text, name) }); field != "" {
			places[i] = fmt.Sprintf("%s (in %s)", name, field)
		}
	}
	return fmt.Errorf("no value for %s. Set it in substitute, or add a default with ${%[2]s:-default}, or an empty one with ${%[2]s:-}. "+
		"To keep the text ${%[2]s} itself, write $${%[2]s}. To keep all variables of the object, annotate it with %s/%s: \"true\"",
		strings.Join(places, ", "), names[0], opts.AnnotationPrefix, disableAnnotation)
}

// usesName reports whether a text is well-formed, and uses the variable with a name.
func usesName(text, name string) bool {
	found, err := usesOf(text)
	_, ok := found[name]
	return err == nil && ok
}

// malformedError returns the error for an object with a "${" that does not begin a variable. It names
// the field.
func malformedError(content map[string]any, opts Options) error {
	where := "the object"
	isMalformed := func(text string) bool {
		_, err := usesOf(text)
		return err != nil
	}
	if field := fieldWith(content, isMalformed); field != "" {
		where = field
	}
	return fmt.Errorf("%s contains \"${\" without a valid variable. Write ${NAME}, or $${ for the text itself. To keep all variables of the object, annotate it with %s/%s: \"true\"",
		where, opts.AnnotationPrefix, disableAnnotation)
}

// fieldWith returns the path of the first field, in alphabetical order, whose key or string is wanted, as in
// "data.b[0].c"; empty if there is none. It only tests texts with a "$", because others have no variables.
func fieldWith(value any, wanted func(string) bool) string {
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if strings.Contains(key, "$") && wanted(key) {
				return key
			}
			if found, ok := pathBelow(v[key], wanted); ok {
				return key + found
			}
		}
	case []any:
		for i, item := range v {
			if found, ok := pathBelow(item, wanted); ok {
				return fmt.Sprintf("[%d]%s", i, found)
			}
		}
	}
	return ""
}

// pathBelow continues the search of [fieldWith] in a value. It returns the rest of the path: empty for the string
// itself, ".key…" in a map, or "[0]…" in a list.
func pathBelow(value any, wanted func(string) bool) (string, bool) {
	if text, ok := value.(string); ok {
		return "", strings.Contains(text, "$") && wanted(text)
	}

	found := fieldWith(value, wanted)
	if found != "" && !strings.HasPrefix(found, "[") {
		found = "." + found
	}
	return found, found != ""
}
