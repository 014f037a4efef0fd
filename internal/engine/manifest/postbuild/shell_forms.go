package postbuild

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/envsubst/parse"
)

// The library of Flux reads these operators of a shell as ":-".
const (
	requiredOperator    = ":?"
	alternativeOperator = ":+"
)

// shellForm is a variable with an operator that gives another result than in a shell.
type shellForm struct{ name, operator string }

// escapeAdvice says how to keep the form. It leaves out the text after the operator, which can be secret.
func (f shellForm) escapeAdvice() string {
	return fmt.Sprintf(`If the variable belongs to a script, replace "${%s" with "$${%[1]s"`, f.name+f.operator)
}

// checkShellForms looks for ${NAME:?text} and ${NAME:+text}, which Flux's library treats like ${NAME:-text}.
// It returns an error for ":?" with an undefined variable, and a note for each other [shellForm].
// All variables of the content must be well-formed.
func checkShellForms(content map[string]any, values map[string]string, opts Options) (notes []string, err error) {
	formsIn := func(text string) (forms []shellForm) {
		for _, root := range parsedParts(text) {
			forms = append(forms, shellFormsIn(root, values)...)
		}
		return forms
	}

	var undefined []string
	escape := ""
	for _, found := range firstUses(content, formsIn) {
		form := found.use
		place := fmt.Sprintf("%s (in %s)", found.use.name, found.field)
		_, defined := values[form.name]

		// ":+" comes first, so the other cases are ":?" with an empty variable, and with an undefined one.
		switch {
		case form.operator == alternativeOperator:
			notes = append(notes, fmt.Sprintf(`%s has the operator ":+", which works like ":-", as in Flux. `+
				"Put the whole text into a variable instead. %s.", place, form.escapeAdvice()))
		case defined:
			notes = append(notes, fmt.Sprintf(
				`%s is empty, so the text after ":?" is deployed as its value. Give it a value. %s.`,
				place, form.escapeAdvice()))
		default:
			undefined = append(undefined, place)
			escape = form.escapeAdvice()
		}
	}

	if len(undefined) > 0 {
		return nil, fmt.Errorf("no value for %s. Set it in substitute. %s. To keep all variables of the object, annotate it with %s/%s: \"true\"",
			strings.Join(undefined, ", "), escape, opts.AnnotationPrefix, disableAnnotation)
	}
	return notes, nil
}

// shellFormsIn returns the forms that affect the result. Those in an unused default do not.
func shellFormsIn(node parse.Node, values map[string]string) (forms []shellForm) {
	var inner []parse.Node
	switch node := node.(type) {
	case *parse.ListNode:
		inner = node.Nodes
	case *parse.FuncNode:
		empty := values[node.Param] == ""
		// With a value, ${NAME:?text} gives that value, as in a shell. ${NAME:+text} always differs.
		if node.Name == alternativeOperator || (node.Name == requiredOperator && empty) {
			forms = append(forms, shellForm{node.Param, node.Name})
		}
		// A default only counts for an empty variable. Other arguments, as in ${NAME/a/b}, always count.
		if empty || !hasDefault(node.Name) {
			inner = node.Args
		}
	}

	for _, part := range inner {
		forms = append(forms, shellFormsIn(part, values)...)
	}
	return forms
}

// unreplacedNotes names the variables that stay in an object, because substitute_from has found no value at all.
// It omits exports, which are the names of values that are replaced later.
func unreplacedNotes(content map[string]any, exports []string) []string {
	variablesIn := func(text string) []string {
		used, _ := usesOf(text) // A malformed text has no variable to name.
		return slices.Sorted(maps.Keys(used))
	}

	var places []string
	for _, found := range firstUses(content, variablesIn) {
		if !slices.Contains(exports, found.use) {
			places = append(places, fmt.Sprintf("%s (in %s)", found.use, found.field))
		}
	}
	if len(places) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("substitute_from has found no variables, so nothing replaces %s, not even a default. "+
		`To use the defaults, set any variable in post_build, such as substitute = { UNUSED = "" }.`,
		strings.Join(places, ", "))}
}

// firstUse is something in the texts of an object, with the first field that has it.
type firstUse[T comparable] struct {
	use   T
	field string
}

// firstUses returns what a function finds in the keys and strings of an object, in the order of the fields.
func firstUses[T comparable](content map[string]any, find func(text string) []T) (all []firstUse[T]) {
	seen := map[T]bool{}
	for {
		// fieldWith stops at the first field with something new, so each round searches the object again.
		var fresh []T
		field := fieldWith(content, func(text string) bool {
			fresh = slices.DeleteFunc(find(text), func(use T) bool { return seen[use] })
			return len(fresh) > 0
		})
		if len(fresh) == 0 {
			return all
		}

		for _, use := range fresh {
			if !seen[use] { // One text can use a variable twice.
				all = append(all, firstUse[T]{use, field})
				seen[use] = true
			}
		}
	}
}
