package migrate

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// plainValues are the arguments and blocks of a release whose values a component does not mask.
var plainValues = []string{"values", "set", "set_list"}

// noteSensitiveVariables names each sensitive variable in the plain values of the release, also behind local values.
// Terraform does not tell a provider which values are sensitive, so the component cannot mask them. Its plans hide
// them in free text, but not in an image or a host, which the plan of a release has never printed.
func (c *conversion) noteSensitiveVariables() {
	var arguments []*hclsyntax.Attribute
	for _, a := range argumentsInOrder(c.Body) {
		if slices.Contains(plainValues, a.Name) {
			arguments = append(arguments, a)
		}
	}
	for _, b := range c.Body.Blocks {
		if slices.Contains(plainValues, blockTypeOf(b)) {
			arguments = append(arguments, argumentsBelow(b.Body)...)
		}
	}

	seen := map[string]bool{}
	for _, a := range arguments {
		// Each item of a release's values is a document, such as the result of templatefile.
		var marksDocument string
		if a.Name == "values" {
			marksDocument = "Terraform also marks its whole document, so plans and reports hide most other values in it. "
		}

		for _, name := range c.module.sensitiveVariablesIn(a.Expr, seen) {
			c.note(a.NameRange, "var.%s is sensitive, but a component's plan can print it in an image, a host, a name or an error. "+
				"%sPass it in sensitive_values or set_sensitive instead.", name, marksDocument)
		}
	}
}

// argumentsBelow returns the arguments of a body and of its blocks, such as the content of a dynamic block.
func argumentsBelow(body *hclsyntax.Body) []*hclsyntax.Attribute {
	all := argumentsInOrder(body)
	for _, b := range body.Blocks {
		all = append(all, argumentsBelow(b.Body)...)
	}
	return all
}

// sensitiveVariablesIn returns the names of the sensitive variables that an expression uses. It skips the variables
// and local values in seen, and adds the others.
func (m *module) sensitiveVariablesIn(e hclsyntax.Expression, seen map[string]bool) (names []string) {
	for _, used := range e.Variables() {
		root := used.RootName()
		name := stepsOf(used).name(1)
		if seen[root+"."+name] || isInNonsensitive(e, used.SourceRange()) {
			continue
		}
		seen[root+"."+name] = true

		switch root {
		case "var":
			if slices.ContainsFunc(m.blocks("variable", name), isSensitive) {
				names = append(names, name)
			}
		case "local":
			for _, b := range m.blocks("locals") {
				if value := argument(b.Body, name); value != nil {
					names = append(names, m.sensitiveVariablesIn(value, seen)...)
				}
			}
		}
	}
	return names
}

func isSensitive(variable block) bool {
	value, known := constant(argument(variable.Body, "sensitive"), cty.Bool)
	return known && value.RawEquals(cty.True)
}

// isInNonsensitive reports whether a part of an expression is inside nonsensitive, with which the user allows printing.
func isInNonsensitive(e hclsyntax.Expression, part hcl.Range) (found bool) {
	visit(e, func(inner hclsyntax.Expression) {
		if call, ok := inner.(*hclsyntax.FunctionCallExpr); ok && call.Name == "nonsensitive" && call.Range().Overlaps(part) {
			found = true
		}
	})
	return found
}
