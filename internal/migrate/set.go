package migrate

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// convertBlocksToList turns the blocks set, set_list or set_sensitive of the Helm provider 2.x into one list. Adjacent
// plain blocks become a list of objects, and each dynamic block a for expression. Several such lists are
// joined by concat.
func (c *conversion) convertBlocksToList(kind string) {
	var blocks []*hclsyntax.Block
	var spans []span
	var lists []string // the arguments of concat
	var pending string // entries that no list contains yet
	closeList := func() {
		if pending != "" {
			lists = append(lists, "[\n"+pending+"]")
			pending = ""
		}
	}

	for _, b := range c.Body.Blocks {
		if blockTypeOf(b) != kind {
			continue
		}

		s := c.file.withComments(spanOf(b.Range()))
		blocks = append(blocks, b)
		spans = append(spans, s)
		if b.Type == "dynamic" {
			closeList()
			lists = append(lists, c.forExpression(b, s))
			continue
		}

		object := c.objectOf(b)
		commentsBefore := c.file.commentsIn(span{s.from, object.from})
		commentsAfter := c.file.source[object.to:s.to]
		pending += commentsBefore + c.file.text(object) + "," + commentsAfter + "\n"
	}
	closeList()

	switch {
	case len(blocks) == 0:
		return
	case c.Body.Attributes[kind] != nil:
		c.refuse(blocks[0].DefRange(), "%s is both an argument and a block, which no version of the Helm provider accepts.", kind)
	case len(lists) == 1 && strings.HasPrefix(lists[0], "["):
		// One list needs no concat, unless it is a for expression after comments, which cannot follow the "=".
		c.replaceAllByOne(spans, kind+" = "+lists[0])
	default:
		c.replaceAllByOne(spans, kind+" = concat(\n"+strings.Join(lists, ",\n")+",\n)")
	}

	// The Helm provider 2.x applies set_list in the order of the text, so the list has the same effect.
	if kind != "set_list" {
		c.checkOrder(kind, blocks)
	}
}

// objectOf returns the span of a block's braces. With only arguments between them, they are also an object.
func (c *conversion) objectOf(b *hclsyntax.Block) span {
	for _, nested := range b.Body.Blocks {
		c.refuse(nested.DefRange(), "%s is not a block of the Helm provider 2.17 or 3.1.", blockTypeOf(nested))
	}
	return span{b.OpenBraceRange.Start.Byte, b.CloseBraceRange.End.Byte}
}

// forExpression returns a list with the entries that a dynamic block generates, such as
// [for set_key, set in var.a : { name = set_key, value = set }]. whole is the block with its comments.
func (c *conversion) forExpression(b *hclsyntax.Block, whole span) string {
	collection := argument(b.Body, "for_each")
	if collection == nil || len(b.Body.Blocks) != 1 || b.Body.Blocks[0].Type != "content" {
		c.refuse(b.DefRange(), "A dynamic block needs for_each and one content block.")
		return "[]"
	}

	// The variable for the element gets the name of the block's iterator, which by default is the block's label.
	content := b.Body.Blocks[0]
	valueVar := blockTypeOf(b)
	if iterator := argument(b.Body, "iterator"); iterator != nil {
		valueVar = cmp.Or(hcl.ExprAsKeyword(iterator), valueVar)
	}
	object := c.objectOf(content)
	// The variable for the key must not hide a name that the content uses.
	keyVar := valueVar + "_key"
	for strings.Contains(c.file.text(object), keyVar) {
		keyVar += "_"
	}

	// The iterator of a dynamic block has the attributes key and value. A for expression has a variable for each.
	variables := valueVar
	var edits []edit
	for _, a := range content.Body.Attributes {
		for _, p := range pathsFrom(a.Expr, valueVar) {
			switch p.name(1) {
			case "value":
				edits = append(edits, edit{p.span(0, 2), valueVar})
			case "key":
				edits = append(edits, edit{p.span(0, 2), keyVar})
				variables = keyVar + ", " + valueVar
			default:
				// The content uses the whole iterator, as in lookup(set, "key").
				edits = append(edits, edit{p.span(0, 1), fmt.Sprintf("({ key = %s, value = %s })", keyVar, valueVar)})
				variables = keyVar + ", " + valueVar
			}
		}
	}

	return c.file.commentsIn(whole, object, spanOf(collection.Range())) +
		fmt.Sprintf("[for %s in %s : %s]", variables, c.file.code(collection), c.file.text(object, edits...))
}

// An entry is a block set or set_sensitive, with what is known about the name that it sets.
type entry struct {
	*hclsyntax.Block
	// name is the whole name if that is constant, and otherwise its beginning.
	name     string
	constant bool
}

// entryOf returns the entry for a block. A dynamic block has its name in the nested block content.
func entryOf(b *hclsyntax.Block) entry {
	name := argument(b.Body, "name")
	if b.Type == "dynamic" && len(b.Body.Blocks) > 0 {
		name = argument(b.Body.Blocks[0].Body, "name")
	}
	if text, known := constantText(name); known {
		return entry{b, text, true}
	}
	return entry{b, knownPrefix(name), false}
}

// canCover reports whether the entry can set the value of another one, or a value that contains it. For example,
// "a" covers "a", "a.b" and "a[0]", but not "ab". A computed name that begins with "a" can cover all four.
func (e entry) canCover(other entry) bool {
	rest, found := strings.CutPrefix(other.name, e.name)
	return found && (!e.constant || rest == "" || rest[0] == '.' || rest[0] == '[')
}

// isFixed reports whether the entry always exists, and always has the same name.
func (e entry) isFixed() bool { return e.constant && e.Type != "dynamic" }

// checkOrder looks for entries that override each other. The Helm provider 2.x applies its blocks in the
// order of their hashes, so the last entry of a list may not be the one that has won.
func (c *conversion) checkOrder(kind string, blocks []*hclsyntax.Block) {
	text := func(e entry) string {
		return strings.Join(strings.Fields(c.file.text(spanOf(e.Body.Range()))), " ")
	}

	var earlier []entry
	noted := false
	for _, b := range blocks {
		e := entryOf(b)
		for _, other := range earlier {
			line := other.DefRange().Start.Line
			switch {
			case !e.canCover(other) && !other.canCover(e):
				// They set different values.
			case e.isFixed() && other.isFixed():
				// They certainly overlap. That is only harmless if one block repeats the other.
				if text(e) != text(other) {
					c.refuse(b.DefRange(), "This block and the one in line %d both set %s, "+
						"and the Helm provider 2.x has no order for them. Remove one.", line, e.name)
				}
			case !noted:
				// Only the values of variables decide whether they overlap. One note is enough for all such pairs.
				noted = true
				c.note(b.DefRange(), "If two entries of %s have the same name, the last one now wins. "+
					"The Helm provider 2.x has no such order, so check that the plan changes no value.", kind)
			}
		}
		earlier = append(earlier, e)
	}
}
