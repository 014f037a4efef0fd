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

// convertPostrender converts the argument of the Helm provider 3.x. If it is computed, it becomes a precondition that
// the value is null, because a shared module may only pass on an option that no caller sets.
func (c *conversion) convertPostrender(a *hclsyntax.Attribute) {
	// It is in use if it is a plain object, or if the module names a program anywhere inside it, as in
	// var.patch ? { binary_path = "./run" } : null.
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
		c.requireOffAtPlan(option{a.Name, a.SrcRange, a.Expr, off}, postrenderCause, postrenderAdvice)
	}
}

// convertPostrenderBlock converts the block of the Helm provider 2.x.
func (c *conversion) convertPostrenderBlock(b *hclsyntax.Block) {
	if binaryPath := argument(b.Body, "binary_path"); binaryPath != nil {
		c.convertPlainPostrender(b, binaryPath)
		return
	}

	// What remains should be a dynamic block. It becomes a precondition that its for_each is empty.
	collection := argument(b.Body, "for_each")
	hasOwnProgram := func(content *hclsyntax.Block) bool { return isOwnProgram(argument(content.Body, "binary_path")) }
	if collection == nil || slices.ContainsFunc(b.Body.Blocks, hasOwnProgram) {
		c.refuse(b.DefRange(), postrenderReason)
		return
	}
	off := condition("length(" + c.file.code(collection) + ") == 0")
	c.requireOffAtPlan(option{blockTypeOf(b), b.Range(), collection, off}, postrenderCause, postrenderAdvice)
}

// convertPlainPostrender converts a block that is not dynamic, if its path is empty by default. Helm then runs nothing.
func (c *conversion) convertPlainPostrender(b *hclsyntax.Block, binaryPath hclsyntax.Expression) {
	code := c.file.fieldsOf(binaryPath).code
	defaults := scope{module: c.module}
	switch {
	case isOwnProgram(binaryPath) || !defaults.showsFalse(condition(code+` != ""`)):
		// The module names a program, or its defaults do not show that the path is empty.
		c.refuse(b.DefRange(), postrenderReason)
	case len(binaryPath.Variables()) == 0:
		// No caller can change the empty path.
		c.remove(b.Range())
	default:
		// A caller could set the path, so a precondition requires it to stay empty.
		off := condition(code + ` == ""`)
		c.requireOffAtPlan(option{blockTypeOf(b), b.Range(), binaryPath, off}, postrenderCause, postrenderAdvice)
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

	// "${path.module}/run" is the module's own, but a path with any other variable may come from a caller.
	return !slices.ContainsFunc(binaryPath.Variables(), func(used hcl.Traversal) bool {
		return used.RootName() != "path"
	})
}
