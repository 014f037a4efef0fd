package migrate

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// fields are the parts of an object that becomes a block.
type fields struct {
	file *file
	// items are set if the object is written out. Otherwise, code computes it.
	items map[string]hclsyntax.Expression
	code  string
	whole span
}

func (f *file) fieldsOf(e hclsyntax.Expression) fields {
	all := fields{file: f, code: f.code(e), whole: spanOf(e.Range())}
	switch e := e.(type) {
	case *hclsyntax.ScopeTraversalExpr, *hclsyntax.FunctionCallExpr, *hclsyntax.IndexExpr, *hclsyntax.ParenthesesExpr:
		return all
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
	all.code = "(" + all.code + ")"
	return all
}

func (f fields) mayHave(name string) bool { return f.items == nil || !isNull(f.items[name]) }

// value returns the code for a field, which is null if the object lacks it.
func (f fields) value(name string) string {
	if f.items != nil {
		return f.file.code(f.items[name])
	}
	return "try(" + f.code + "." + name + ", null)"
}

// arguments returns a line for each of the named fields that the object can have.
func (f fields) arguments(names []string) string {
	var text strings.Builder
	for _, name := range names {
		if f.mayHave(name) {
			text.WriteString(name + " = " + f.value(name) + "\n")
		}
	}
	return text.String()
}

// copied returns the spans that arguments copies.
func (f fields) copied(names []string) []span {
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
