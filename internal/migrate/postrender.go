package migrate

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

const postrenderReason = "postrender runs a program, which a component cannot do. Express its changes with post_build."

// postrender converts the argument of the Helm provider 3.x.
func (c *conversion) postrender(a *hclsyntax.Attribute) {
	_, inUse := a.Expr.(*hclsyntax.ObjectConsExpr)
	visit(a.Expr, func(e hclsyntax.Expression) {
		if object, ok := e.(*hclsyntax.ObjectConsExpr); ok && isOwnProgram(c.file.fieldsOf(object).items["binary_path"]) {
			inUse = true
		}
	})
	switch {
	case isEmpty(a.Expr):
		c.drop(a)
	case inUse:
		c.refuse(a.NameRange, postrenderReason)
	default:
		c.requireOff(option{a.Name, a.SrcRange, a.Expr, condition(c.file.fieldsOf(a.Expr).code + " == null")}, postrenderReason)
	}
}

// postrenderBlock converts the block of the Helm provider 2.x.
func (c *conversion) postrenderBlock(b *hclsyntax.Block) {
	collection := argument(b.Body, "for_each")
	hasOwnProgram := func(content *hclsyntax.Block) bool { return isOwnProgram(argument(content.Body, "binary_path")) }
	if collection == nil || slices.ContainsFunc(b.Body.Blocks, hasOwnProgram) {
		c.refuse(b.DefRange(), postrenderReason)
		return
	}
	c.requireOff(option{kindOf(b), b.Range(), collection, condition("length(" + c.file.code(collection) + ") == 0")}, postrenderReason)
}

// isOwnProgram reports whether the module itself names the program. Then it is a feature of the module, even if
// only some environments run it.
func isOwnProgram(binaryPath hclsyntax.Expression) bool {
	return !isNull(binaryPath) &&
		!slices.ContainsFunc(binaryPath.Variables(), func(used hcl.Traversal) bool { return used.RootName() != "path" })
}
