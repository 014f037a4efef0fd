package postbuild

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/envsubst/parse"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// standIn is the value of an export during the post-build. The apply replaces this text once it has read the value.
func standIn(export string) string { return "${" + export + "}" }

// unreadExports returns the names of the exports among the variables. A variable from substitute_from can hide one.
func unreadExports(spec Spec) []string {
	return slices.DeleteFunc(slices.Clone(spec.Exports), func(name string) bool {
		return spec.Variables[name] != standIn(name)
	})
}

// exportMisuse is a use of an export that would give another text than the same use of a variable.
type exportMisuse struct {
	name      string
	isEscaped bool
}

// refuseMisusedExports returns an error if an operator would work on the [standIn] of an export instead of its value.
// It also refuses an escaped export, which the apply could not tell from a stand-in, and one in a key.
func refuseMisusedExports(content map[string]any, exports []string) error {
	if len(exports) == 0 {
		return nil
	}

	misuses := firstUses(content, func(text string) (found []exportMisuse) {
		for _, root := range parsedParts(text) {
			found = append(found, misusesIn(root, exports, false)...)
		}
		return found
	})
	if len(misuses) == 0 {
		return refuseExportsInKeys(content, exports)
	}

	first := misuses[0]
	if first.use.isEscaped {
		return fmt.Errorf("$${%[1]s} (in %[2]s) cannot stay as text, because %[1]s is an export. Rename the export",
			first.use.name, first.field)
	}
	return fmt.Errorf("an operator cannot use the export %[1]s (in %[2]s), because only the apply reads its value. "+
		"Write ${%[1]s}, or pass the value to a second component with post_build.substitute", first.use.name, first.field)
}

// refuseExportsInKeys returns an error for an export in the key of a map, because the apply only fills values.
func refuseExportsInKeys(content map[string]any, exports []string) error {
	onlyKeys := jsonvalue.Map(content, func(any) any { return nil })
	for _, name := range exports {
		field := fieldWith(onlyKeys, func(key string) bool {
			used, _ := usesOf(key) // A malformed variable has an error of its own.
			_, isUsed := used[name]
			return isUsed
		})
		if field != "" {
			return fmt.Errorf("a key cannot use the export %s (in %s), because only the apply reads its value. "+
				"Pass the value to a second component with post_build.substitute", name, field)
		}
	}
	return nil
}

// misusesIn returns the misuses in a parsed text. isOperand says that an operator reads this text, as a pattern or a number.
func misusesIn(node parse.Node, exports []string, isOperand bool) (found []exportMisuse) {
	switch node := node.(type) {
	case *parse.TextNode:
		// The parser leaves "${" in a text only if it was escaped.
		for _, name := range exports {
			if strings.Contains(node.Value, standIn(name)) {
				found = append(found, exportMisuse{name: name, isEscaped: true})
			}
		}

	case *parse.ListNode:
		for _, inner := range node.Nodes {
			found = append(found, misusesIn(inner, exports, isOperand)...)
		}

	case *parse.FuncNode:
		changesValue := node.Name != "" && !hasDefault(node.Name)
		if slices.Contains(exports, node.Param) && (changesValue || isOperand) {
			found = append(found, exportMisuse{name: node.Param})
		}
		for i, argument := range node.Args {
			// A default, and the replacement in ${NAME/a/b}, reach the result as they are.
			isCopied := hasDefault(node.Name) || (strings.HasPrefix(node.Name, "/") && i > 0)
			found = append(found, misusesIn(argument, exports, isOperand || !isCopied)...)
		}
	}
	return found
}
