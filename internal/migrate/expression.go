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

// inOrder returns the arguments of a body in the order of the text.
func inOrder(body *hclsyntax.Body) []*hclsyntax.Attribute {
	return slices.SortedFunc(maps.Values(body.Attributes), func(a, b *hclsyntax.Attribute) int {
		return a.SrcRange.Start.Byte - b.SrcRange.Start.Byte
	})
}

// kindOf returns the type of a nested block, or the type that a dynamic block generates.
func kindOf(b *hclsyntax.Block) string {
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

func isNull(e hclsyntax.Expression) bool {
	value, ok := constant(e, cty.DynamicPseudoType)
	return ok && value.IsNull()
}

// knownPrefix returns the text with which the value of an expression certainly begins.
func knownPrefix(e hclsyntax.Expression) string {
	if template, ok := e.(*hclsyntax.TemplateExpr); ok && len(template.Parts) > 0 {
		e = template.Parts[0]
	}
	text, _ := constantText(e)
	return text
}

// dotted returns a reference without its indexes, such as helm.eu. It is empty for any other expression.
func dotted(e hcl.Expression) string {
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

// neverNull reports whether an expression certainly has a value. Otherwise, the default of helm_release can apply.
func (m *module) neverNull(e hclsyntax.Expression) bool {
	switch e := e.(type) {
	case *hclsyntax.TemplateExpr, *hclsyntax.BinaryOpExpr, *hclsyntax.UnaryOpExpr:
		return true
	case *hclsyntax.LiteralValueExpr:
		return !e.Val.IsNull()
	case *hclsyntax.ParenthesesExpr:
		return m.neverNull(e.Expression)
	case *hclsyntax.ConditionalExpr:
		return m.neverNull(e.TrueResult) && m.neverNull(e.FalseResult)
	case *hclsyntax.FunctionCallExpr:
		return e.Name == "coalesce"
	}
	root, rest, _ := strings.Cut(dotted(e), ".")
	switch root {
	case "kubernetes_namespace", "kubernetes_namespace_v1", releaseType, componentType:
		return true
	case "each":
		return rest == "key"
	case "var":
		return slices.ContainsFunc(m.blocks("variable", rest), func(b block) bool {
			nullable, _ := constantText(argument(b.Body, "nullable"))
			return nullable == "false"
		})
	case "local":
		return slices.ContainsFunc(m.blocks("locals"), func(b block) bool {
			text, _ := constantText(argument(b.Body, rest))
			return text != ""
		})
	}
	return false
}

// orDefault returns the code for the value of an expression, or for a default if that is null.
func (b block) orDefault(e hclsyntax.Expression, fallback string) string {
	code := b.file.code(e)
	if !b.module.neverNull(e) {
		return "coalesce(" + code + ", " + fallback + ")"
	}
	if _, ambiguous := e.(*hclsyntax.ConditionalExpr); ambiguous {
		return "(" + code + ")"
	}
	return code
}

// A condition is the code of a boolean expression.
type condition string

const (
	always condition = "true"
	never  condition = "false"
)

// condition returns when a boolean argument is true. The default applies if it is missing or null.
func (b block) condition(name string, fallback condition) condition {
	e := argument(b.Body, name)
	value, known := constant(e, cty.Bool)
	switch {
	case !known:
		return condition(b.orDefault(e, string(fallback)))
	case value.IsNull():
		return fallback
	case value.True():
		return always
	}
	return never
}

func (c condition) or(other condition) condition {
	switch {
	case c == always || other == never:
		return c
	case c == never || other == always:
		return other
	}
	return c + " || " + other
}

// choose returns the code for one of two texts.
func (c condition) choose(yes, no string) string {
	yes, no = `"`+yes+`"`, `"`+no+`"`
	switch c {
	case always:
		return yes
	case never:
		return no
	}
	return string(c) + " ? " + yes + " : " + no
}
