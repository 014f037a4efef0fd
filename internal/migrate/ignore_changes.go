package migrate

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// convertIgnoreChanges converts the entries of ignore_changes. Terraform takes an ignored argument from the state,
// and after a move, only the names, the version and the values are there. The values are one object, not a list.
func (c *conversion) convertIgnoreChanges(lifecycle *hclsyntax.Block) {
	a := lifecycle.Body.Attributes["ignore_changes"]
	if a == nil {
		return
	}
	list, ok := a.Expr.(*hclsyntax.TupleConsExpr)
	if !ok {
		c.refuse(a.NameRange, "With ignore_changes = all, the configuration may differ from the release, and a component would apply it. "+
			"Delete that line, and convert again. Before the first plan, add `reconcile_policy = \"Once\"` to the component.")
		return
	}

	var remaining []string
	var edits []edit
	for _, entry := range list.Exprs {
		if code := c.convertIgnoredEntry(entry); code != "" {
			remaining = append(remaining, code)
			edits = append(edits, edit{spanOf(entry.Range()), code})
		}
	}

	// The preconditions that take the place of unsupported options will be written into the same block.
	isAloneInBlock := len(lifecycle.Body.Attributes)+len(lifecycle.Body.Blocks)+len(c.preconditions) == 1
	switch {
	case len(remaining) == 0 && isAloneInBlock:
		c.remove(lifecycle.Range())
	case len(remaining) == 0:
		c.remove(a.SrcRange)
	case len(remaining) == len(list.Exprs):
		// No entry is dropped, so the list keeps its layout.
		c.edits = append(c.edits, edits...)
	default:
		// Write the shorter list on one line, and its comments above it.
		indentation := c.file.indentation(a.SrcRange.Start.Byte)
		comments := strings.ReplaceAll(c.file.commentsIn(spanOf(a.SrcRange)), "\n", "\n"+indentation)
		text := comments + "ignore_changes = [" + strings.Join(remaining, ", ") + "]"
		c.edits = append(c.edits, edit{spanOf(a.SrcRange), text})
	}
}

// isAllValues reports whether an entry names the argument values as a whole.
func isAllValues(entry hclsyntax.Expression) bool {
	quoted, _ := constantText(entry)
	return quoted == "values" || hcl.ExprAsKeyword(entry) == "values"
}

// ignoresValues reports whether ignore_changes names values. The component then takes that argument from the state
// of the move, where it has placeholders, so other code cannot read it.
func (r *release) ignoresValues() bool {
	return slices.ContainsFunc(r.Body.Blocks, func(b *hclsyntax.Block) bool {
		list, ok := argument(b.Body, "ignore_changes").(*hclsyntax.TupleConsExpr)
		return ok && slices.ContainsFunc(list.Exprs, isAllValues)
	})
}

// convertIgnoredEntry returns the code for an entry of ignore_changes in the component. It is empty if the entry is
// dropped, or if it prevents the conversion.
func (c *conversion) convertIgnoredEntry(entry hclsyntax.Expression) string {
	name := pathOf(entry).name(0)
	if quoted, _ := constantText(entry); quoted != "" {
		// Older code quotes its entries. The name ends before an attribute or an index, as in "values[0]".
		name = quoted[:strings.IndexAny(quoted+".", ".[")]
	}

	switch name {
	case "name", "namespace":
		return name
	case "version":
		return "source.helm_chart.version"
	case "values":
		if isAllValues(entry) {
			return name
		}
		// A part, such as values[0], is refused below, because the list becomes one object.
	case "", "*", "chart", "repository", "devel", "skip_crds", "postrender",
		"reuse_values", "set", "set_list", "set_sensitive", "set_wo":
		// These are refused below. They select the chart or its values, or stand for all arguments or an unknown one.
	case "repository_password":
		c.note(entry.Range(), "ignore_changes cannot keep repository_password, so each new password causes an update. "+
			"Move a short-lived token into a registry block of the provider.")
		return ""
	default: // The argument does not affect the objects.
		return ""
	}

	c.refuse(entry.Range(), "ignore_changes names %s, whose previous value a move cannot keep. "+
		"Make the configuration match the release, and remove that entry.", c.file.text(spanOf(entry.Range())))
	return ""
}
