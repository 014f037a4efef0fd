package generate

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"text/template/parse"
)

// Calls returns the kinds of functions that a text calls if it is evaluated as a chart's template.
// It only searches for words, and may also find some that are not calls.
func Calls(text string) map[Kind]bool {
	const left = "{{"
	found := map[Kind]bool{}
	for {
		at := strings.Index(text, left)
		if at < 0 {
			return found
		}
		text = text[at+len(left):]

		// Search up to the end of the action, or of the line if the action is not closed.
		end := endOfAction(text)
		if end < 0 {
			end = strings.Index(text, "\n")
		}
		if end < 0 {
			end = len(text)
		}

		for word := range words(text[:end]) {
			if kind := kinds[word]; kind != Repeatable {
				found[kind] = true
			}
		}
		text = text[end:]
	}
}

// endOfAction returns the index of the first "}}" outside quotes, so that printf "}}%s" does not end an action. It is
// -1 if the text has no "}}" at all.
func endOfAction(text string) int {
	for at := 0; at < len(text); at++ {
		switch text[at] {
		case '}':
			if strings.HasPrefix(text[at:], "}}") {
				return at
			}
		case '"', '`', '\'':
			if quoted, err := strconv.QuotedPrefix(text[at:]); err == nil {
				at += len(quoted) - 1
			}
		}
	}

	// A stray quote, as in a comment, has hidden all braces.
	return strings.Index(text, "}}")
}

// words yields the words of an action that can be functions. It skips fields and variables, such as .date and $now.
func words(action string) func(yield func(string) bool) {
	isWord := func(c byte) bool {
		return c == '_' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
	}

	return func(yield func(string) bool) {
		for at := 0; at < len(action); at++ {
			start := at
			for at < len(action) && isWord(action[at]) {
				at++
			}

			isFieldOrVariable := start > 0 && strings.ContainsRune(".$", rune(action[start-1]))
			if start == at || isFieldOrVariable {
				continue
			}
			if !yield(action[start:at]) {
				return
			}
		}
	}
}

// RewriteText rewrites a file or a text with templates, for a template engine that parses it again.
// It does not change a text that cannot be parsed, so that the engine reports the error.
func (s Source) RewriteText() string {
	const name = helpersVariable // no chart defines a template with this name
	tree := parse.New(name)
	// Only the engine knows its functions.
	tree.Mode = parse.SkipFuncCheck
	trees := map[string]*parse.Tree{}
	if _, err := tree.Parse(s.Text, "", "", trees); err != nil {
		return s.Text
	}

	changed := false
	for defined, tree := range trees {
		if s.Rewrite(tree, defined == name) {
			changed = true
		}
	}
	if !changed {
		return s.Text
	}

	// The parser has separated the definitions from the main text, so each needs its define again.
	var out strings.Builder
	for _, defined := range slices.Sorted(maps.Keys(trees)) {
		root := trees[defined].Root
		protectBraces(root)
		if defined == name {
			out.WriteString(root.String())
			continue
		}
		out.WriteString("{{define " + strconv.Quote(defined) + "}}" + root.String() + "{{end}}")
	}
	return out.String()
}

// protectBraces replaces the braces at the end of each text with an action that prints them. Printing a tree drops
// the space in "{ {{- .a }}", and the parser would then misread "{{{".
func protectBraces(list *parse.ListNode) {
	if list == nil {
		return // There is no else.
	}

	nodes := make([]parse.Node, 0, len(list.Nodes))
	for _, node := range list.Nodes {
		nodes = append(nodes, node)
		switch n := node.(type) {
		case *parse.TextNode:
			withoutBraces := strings.TrimRight(string(n.Text), "{")
			if braces := string(n.Text[len(withoutBraces):]); braces != "" {
				n.Text = []byte(withoutBraces)
				printBraces := pipeNode(n.Pos, commandNode(n.Pos, stringNode(n.Pos, braces)))
				nodes = append(nodes, actionNode(n.Pos, printBraces))
			}
		case *parse.IfNode:
			protectBraces(n.List)
			protectBraces(n.ElseList)
		case *parse.WithNode:
			protectBraces(n.List)
			protectBraces(n.ElseList)
		case *parse.RangeNode:
			protectBraces(n.List)
			protectBraces(n.ElseList)
		}
	}
	list.Nodes = nodes
}
