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

// flag returns the option for a boolean. Callers also pass null for it, or a text from a map.
func (c *conversion) flag(a *hclsyntax.Attribute) option {
	return option{a.Name, a.SrcRange, a.Expr, condition("!coalesce(" + c.file.code(a.Expr) + ", false)")}
}

// requireOff replaces an option by a precondition, because shared modules pass on many that no caller uses.
// It keeps the release if the code shows that the precondition would fail. The advice is for the author of the
// module, so the precondition, which its callers see, has only the cause.
func (c *conversion) requireOff(o option, cause, advice string) {
	reason := cause + " " + advice
	if len(o.value.Variables()) == 0 {
		c.refuse(o.whole, "%s", reason)
		return
	}
	for _, s := range c.module.scopes(nil) {
		if !s.refutes(o.off) {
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
		c.edits = append(c.edits, edit{span{end, end}, "\n" + c.unit + indented(blockWith(""), c.unit) + "\n"})
		return
	}
	inside := span{lifecycle.OpenBraceRange.End.Byte, lifecycle.CloseBraceRange.Start.Byte}
	own := c.file.text(inside, slices.Concat(c.edits, c.file.removals(c.removed))...)
	c.put(spanOf(lifecycle.Range()), c.file.commentsIn(spanOf(lifecycle.Range()), inside)+blockWith(own))
}
