package migrate

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// objectFields are the parts of an object that becomes a block. For example, the Helm provider 3.x has
// timeouts = { create = "1h" }, and a component has a block timeouts with the argument create.
type objectFields struct {
	file *file
	// items are set if the object is written out with constant keys. Otherwise, its fields are read from code.
	items map[string]hclsyntax.Expression
	// code is the whole expression, in a form that ".name" can follow. whole is its place in the file.
	code  string
	whole span
}

// fieldsOf returns the fields of an expression whose value is an object.
func (f *file) fieldsOf(e hclsyntax.Expression) objectFields {
	all := objectFields{file: f, code: f.code(e), whole: spanOf(e.Range())}
	switch e := e.(type) {
	case *hclsyntax.ScopeTraversalExpr, *hclsyntax.FunctionCallExpr, *hclsyntax.IndexExpr, *hclsyntax.ParenthesesExpr:
		return all // An attribute can follow these without parentheses.
	case *hclsyntax.ObjectConsExpr:
		hasComputedKey := slices.ContainsFunc(e.Items, func(item hclsyntax.ObjectConsItem) bool {
			return keyOf(item) == ""
		})
		if !hasComputedKey {
			all.items = map[string]hclsyntax.Expression{}
			for _, item := range e.Items {
				all.items[keyOf(item)] = item.ValueExpr
			}
		}
	}

	// In a ? b : c, for example, an attribute would otherwise apply to c alone.
	all.code = "(" + all.code + ")"
	return all
}

// mayHave reports whether a field can have a value: the object is computed, or has the field and it is not null.
func (f objectFields) mayHave(name string) bool { return f.items == nil || !isNull(f.items[name]) }

// value returns the code for a field that the object may have. For a computed object that lacks it, that gives null.
func (f objectFields) value(name string) string {
	if f.items != nil {
		return f.file.code(f.items[name])
	}
	return "try(" + f.code + "." + name + ", null)"
}

// argumentLines returns a line for each of the named fields that the object can have.
func (f objectFields) argumentLines(names []string) string {
	var text strings.Builder
	for _, name := range names {
		if f.mayHave(name) {
			text.WriteString(name + " = " + f.value(name) + "\n")
		}
	}
	return text.String()
}

// copiedSpans returns the parts of the source that argumentLines copies, so that their comments are not added twice.
func (f objectFields) copiedSpans(names []string) []span {
	if f.items == nil {
		return []span{f.whole}
	}
	var spans []span
	for _, name := range names {
		if f.mayHave(name) {
			spans = append(spans, spanOf(f.items[name].Range()))
		}
	}
	return spans
}
