package migrate

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

const (
	postrenderCause  = "postrender runs a program, which a component cannot do."
	postrenderAdvice = "Express its changes with post_build."
	postrenderReason = postrenderCause + " " + postrenderAdvice
)

// postrender converts the argument of the Helm provider 3.x.
func (c *conversion) postrender(a *hclsyntax.Attribute) {
	_, inUse := a.Expr.(*hclsyntax.ObjectConsExpr)
	visit(a.Expr, func(e hclsyntax.Expression) {
		object, ok := e.(*hclsyntax.ObjectConsExpr)
		if ok && isOwnProgram(c.file.fieldsOf(object).items["binary_path"]) {
			inUse = true
		}
	})
	switch {
	case isEmpty(a.Expr):
		c.drop(a)
	case inUse:
		c.refuse(a.NameRange, postrenderReason)
	default:
		off := condition(c.file.fieldsOf(a.Expr).code + " == null")
		c.requireOff(option{a.Name, a.SrcRange, a.Expr, off}, postrenderCause, postrenderAdvice)
	}
}

// postrenderBlock converts the block of the Helm provider 2.x.
func (c *conversion) postrenderBlock(b *hclsyntax.Block) {
	if binaryPath := argument(b.Body, "binary_path"); binaryPath != nil {
		c.plainPostrender(b, binaryPath)
		return
	}
	collection := argument(b.Body, "for_each")
	hasOwnProgram := func(content *hclsyntax.Block) bool { return isOwnProgram(argument(content.Body, "binary_path")) }
	if collection == nil || slices.ContainsFunc(b.Body.Blocks, hasOwnProgram) {
		c.refuse(b.DefRange(), postrenderReason)
		return
	}
	off := condition("length(" + c.file.code(collection) + ") == 0")
	c.requireOff(option{kindOf(b), b.Range(), collection, off}, postrenderCause, postrenderAdvice)
}

// plainPostrender converts a block that is not dynamic, if its path is empty by default. Helm then runs nothing.
func (c *conversion) plainPostrender(b *hclsyntax.Block, binaryPath hclsyntax.Expression) {
	code := c.file.fieldsOf(binaryPath).code
	defaults := scope{module: c.module}
	switch {
	case isOwnProgram(binaryPath) || !defaults.refutes(condition(code+` != ""`)):
		c.refuse(b.DefRange(), postrenderReason)
	case len(binaryPath.Variables()) == 0:
		c.remove(b.Range())
	default:
		off := condition(code + ` == ""`)
		c.requireOff(option{kindOf(b), b.Range(), binaryPath, off}, postrenderCause, postrenderAdvice)
	}
}

// isOwnProgram reports whether the module itself names the program. Then it is a feature of the module, even if
// only some environments run it.
func isOwnProgram(binaryPath hclsyntax.Expression) bool {
	if either, ok := binaryPath.(*hclsyntax.ConditionalExpr); ok {
		return isOwnProgram(either.TrueResult) || isOwnProgram(either.FalseResult)
	}
	if text, known := constantText(binaryPath); known {
		return text != ""
	}
	return !slices.ContainsFunc(binaryPath.Variables(), func(used hcl.Traversal) bool {
		return used.RootName() != "path"
	})
}
