package migrate

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
)

// argument returns the expression of an argument, or nil.
func argument(body *hclsyntax.Body, name string) hclsyntax.Expression {
	if a := body.Attributes[name]; a != nil {
		return a.Expr
	}
	return nil
}

// argumentsInOrder returns the arguments of a body in the order of the text.
func argumentsInOrder(body *hclsyntax.Body) []*hclsyntax.Attribute {
	return slices.SortedFunc(maps.Values(body.Attributes), func(a, b *hclsyntax.Attribute) int {
		return a.SrcRange.Start.Byte - b.SrcRange.Start.Byte
	})
}

// blockTypeOf returns the type of a nested block, or the type that a dynamic block generates.
func blockTypeOf(b *hclsyntax.Block) string {
	if b.Type == "dynamic" && len(b.Labels) == 1 {
		return b.Labels[0]
	}
	return b.Type
}

// constant returns the value of an expression that needs no variable and no function. A missing one is null.
func constant(e hclsyntax.Expression, kind cty.Type) (cty.Value, bool) {
	if e == nil {
		return cty.NullVal(kind), true
	}

	value, diagnostics := e.Value(nil)
	if diagnostics.HasErrors() || !value.IsWhollyKnown() {
		return cty.NilVal, false
	}
	value, err := convert.Convert(value, kind)
	return value, err == nil
}

// constantText returns the text of a constant. It is empty for null.
func constantText(e hclsyntax.Expression) (string, bool) {
	value, ok := constant(e, cty.String)
	if !ok || value.IsNull() {
		return "", ok
	}
	return value.AsString(), true
}

// isNull reports whether an expression is missing, or is a constant null.
func isNull(e hclsyntax.Expression) bool {
	value, ok := constant(e, cty.DynamicPseudoType)
	return ok && value.IsNull()
}

// isEmpty reports whether an expression is null or an empty list.
func isEmpty(e hclsyntax.Expression) bool {
	list, ok := e.(*hclsyntax.TupleConsExpr)
	return isNull(e) || (ok && len(list.Exprs) == 0)
}

// knownPrefix returns the text with which the value of an expression certainly begins.
func knownPrefix(e hclsyntax.Expression) string {
	if template, ok := e.(*hclsyntax.TemplateExpr); ok && len(template.Parts) > 0 {
		// For "s3://${var.bucket}", this is "s3://".
		e = template.Parts[0]
	}
	text, _ := constantText(e)
	return text
}

// dottedName returns a reference without its indexes, such as helm.eu. It is empty for any other expression.
func dottedName(e hcl.Expression) string {
	traversal, diagnostics := hcl.AbsTraversalForExpr(e)
	if diagnostics.HasErrors() {
		return ""
	}

	names := []string{traversal.RootName()}
	for _, step := range traversal {
		if attribute, ok := step.(hcl.TraverseAttr); ok {
			names = append(names, attribute.Name)
		}
	}
	return strings.Join(names, ".")
}

// keyOf returns the key of an item in an object. It is empty if the key is computed.
func keyOf(item hclsyntax.ObjectConsItem) string {
	text, _ := constantText(item.KeyExpr)
	return text
}

// isVisiblyNullable reports whether the code of the module shows that an expression can be null: it ends in a null,
// or in a variable whose default is null. seen has the local values that were already examined.
func (m *module) isVisiblyNullable(e hclsyntax.Expression, seen map[string]bool) bool {
	shows := func(e hclsyntax.Expression) bool { return m.isVisiblyNullable(e, seen) }
	switch e := e.(type) {
	case nil:
		return false // The argument is missing, as in a locals block that defines other values.
	case *hclsyntax.ParenthesesExpr:
		return shows(e.Expression)
	case *hclsyntax.TemplateWrapExpr:
		return shows(e.Wrapped) // "${var.a}" has the value of var.a, even if that is null.
	case *hclsyntax.ConditionalExpr:
		// Only a literal null counts. The condition usually guards a variable, as in var.a == null ? "x" : var.a.
		return isNull(e.TrueResult) || isNull(e.FalseResult)
	case *hclsyntax.FunctionCallExpr:
		// try can return any of its arguments, and lookup its third one, which is the default.
		isLookupWithDefault := e.Name == "lookup" && len(e.Args) == 3
		return (e.Name == "try" && slices.ContainsFunc(e.Args, shows)) || (isLookupWithDefault && shows(e.Args[2]))
	}

	p := pathOf(e)
	switch {
	case len(p) != 2:
		// This is neither var.NAME nor local.NAME. A longer path, such as var.a.b, is not followed.
		return isNull(e)
	case p.name(0) == "var":
		return slices.ContainsFunc(m.blocks("variable", p.name(1)), func(b block) bool {
			fallback := argument(b.Body, "default")
			// A variable without a default is required.
			return fallback != nil && isNull(fallback)
		})
	case p.name(0) == "local" && !seen[p.name(1)]:
		seen[p.name(1)] = true
		return slices.ContainsFunc(m.blocks("locals"), func(b block) bool {
			return shows(argument(b.Body, p.name(1)))
		})
	}
	return false
}

// codeWithFallback returns the code of an expression, with a fallback if a null is plain to see. Any other null
// fails the plan, because the result is a required argument, a condition, or a part of a template.
func (b block) codeWithFallback(e hclsyntax.Expression, fallback string) string {
	if b.module.isVisiblyNullable(e, map[string]bool{}) {
		return "coalesce(" + b.file.code(e) + ", " + fallback + ")"
	}
	return b.file.code(e)
}

// A condition is the code of a boolean expression.
type condition string

const (
	always condition = "true"
	never  condition = "false"
)

// conditionOf returns the code that says whether a boolean argument is true. The fallback applies if it is
// missing or null.
func (b block) conditionOf(name string, fallback condition) condition {
	e := argument(b.Body, name)
	value, known := constant(e, cty.Bool)
	switch {
	case !known:
		code := b.codeWithFallback(e, string(fallback))
		// Callers append "||" or "?". So a ? b : c needs parentheses, unless a coalesce is now around it.
		_, ambiguous := e.(*hclsyntax.ConditionalExpr)
		if ambiguous && code == b.file.code(e) {
			code = "(" + code + ")"
		}
		return condition(code)
	case value.IsNull():
		return fallback
	case value.True():
		return always
	}
	return never
}

// or returns the code for c || other, and simplifies it if one of them is constant.
func (c condition) or(other condition) condition {
	switch {
	case c == always || other == never:
		return c
	case c == never || other == always:
		return other
	}
	return c + " || " + other
}

// choose returns the code that gives the text yes if the condition is true, and otherwise no.
func (c condition) choose(yes, no string) string {
	yes = `"` + yes + `"`
	no = `"` + no + `"`
	switch c {
	case always:
		return yes
	case never:
		return no
	}
	return string(c) + " ? " + yes + " : " + no
}
