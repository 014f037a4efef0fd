package migrate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// An option is an argument or a block for which a component has no counterpart.
type option struct {
	name  string
	whole hcl.Range
	value hclsyntax.Expression
	// off is true while the value has no effect.
	off condition
}

// boolOption returns the option for a boolean. Callers also pass null for it, or a text from a map.
func (c *conversion) boolOption(a *hclsyntax.Attribute) option {
	return option{a.Name, a.SrcRange, a.Expr, condition("!coalesce(" + c.file.code(a.Expr) + ", false)")}
}

// requireOffAtPlan replaces an option by a precondition that it is off, because shared modules pass on many that no
// caller uses. It refuses the release if the code shows that the precondition would fail. The advice is for the author
// of the module, so the precondition, which its callers see, has only the cause.
func (c *conversion) requireOffAtPlan(o option, cause, advice string) {
	reason := cause + " " + advice
	if len(o.value.Variables()) == 0 {
		// The value does not come from a caller, and Terraform rejects a precondition that refers to nothing.
		c.refuse(o.whole, "%s", reason)
		return
	}

	// Estimate the value with the module's defaults, and then with the arguments of each call in the directory.
	for _, s := range c.module.scopes(nil) {
		if !s.showsFalse(o.off) {
			continue
		}
		if s.caller == nil {
			c.refuse(o.whole, "%s is on by default. %s", o.name, reason)
		} else {
			c.refuse(s.call.DefRange(), "This call turns %s on. %s", o.name, reason)
		}
		return
	}

	c.remove(o.whole, spanOf(o.value.Range()))
	message := fmt.Sprintf("%s This module no longer supports %s, so leave it unset.", cause, o.name)
	precondition := fmt.Sprintf("precondition {\ncondition = %s\nerror_message = %q\n}", o.off, message)
	c.preconditions = append(c.preconditions, precondition)
}

// addPreconditions writes the preconditions into the block lifecycle, of which Terraform allows only one.
// Without such a block, lifecycle is nil.
func (c *conversion) addPreconditions(lifecycle *hclsyntax.Block) {
	if len(c.preconditions) == 0 {
		return
	}

	blockWith := func(own string) string {
		content := strings.TrimSpace(own) + "\n\n" + strings.Join(c.preconditions, "\n\n")
		return "lifecycle {\n" + strings.TrimSpace(content) + "\n}"
	}
	if lifecycle == nil {
		end := c.CloseBraceRange.Start.Byte
		c.edits = append(c.edits,
			edit{span{end, end}, "\n" + c.indentUnit + indented(blockWith(""), c.indentUnit) + "\n"})
		return
	}

	// Write the existing block again. Its content gets the edits so far, such as those of ignore_changes.
	inside := span{lifecycle.OpenBraceRange.End.Byte, lifecycle.CloseBraceRange.Start.Byte}
	own := c.file.text(inside, slices.Concat(c.edits, c.file.removals(c.removed))...)
	c.replaceSpan(spanOf(lifecycle.Range()), c.file.commentsIn(spanOf(lifecycle.Range()), inside)+blockWith(own))
}
