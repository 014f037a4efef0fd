package probe

import (
	"bytes"
	"strings"
	"text/template/parse"
)

// Both calls have the same length, so that errors keep their positions.
const (
	helmCall    = ".APIVersions.Has"
	wrapperCall = ".APIVersionsHave"
)

// MayAsk reports whether [Rewrite] can change a text.
func MayAsk(text []byte) bool { return bytes.Contains(text, []byte(helmCall)) }

// Rewrite returns a template whose calls of .APIVersions.Has go to the wrapper. It does not change a text that
// cannot be parsed, so that Helm reports the error.
func Rewrite(text string) []byte {
	rewritten := []byte(text)
	tree := parse.New("")
	trees := map[string]*parse.Tree{}
	tree.Mode = parse.SkipFuncCheck
	if _, err := tree.Parse(text, "", "", trees); err == nil {
		for _, defined := range trees {
			rewrite(rewritten, defined.Root)
		}
	}
	return rewritten
}

// rewrite finds the pipelines in and below some nodes, and replaces their calls in text, in place.
func rewrite(text []byte, nodes ...parse.Node) {
	for _, node := range nodes {
		switch n := node.(type) {
		case *parse.ListNode:
			// A block without else has a nil list.
			if n != nil {
				rewrite(text, n.Nodes...)
			}
		case *parse.IfNode:
			rewrite(text, n.Pipe, n.List, n.ElseList)
		case *parse.WithNode:
			rewrite(text, n.Pipe, n.List, n.ElseList)
		case *parse.RangeNode:
			rewrite(text, n.Pipe, n.List, n.ElseList)
		case *parse.ActionNode:
			rewrite(text, n.Pipe)
		case *parse.TemplateNode:
			rewrite(text, n.Pipe)
		case *parse.ChainNode:
			rewrite(text, n.Node)
		case *parse.PipeNode:
			// The action template need not have an argument.
			if n != nil {
				rewritePipe(text, n)
			}
		}
	}
}

// rewritePipe replaces each call of .APIVersions.Has in a pipeline, also in its parentheses.
func rewritePipe(text []byte, pipe *parse.PipeNode) {
	for i, command := range pipe.Cmds {
		rewrite(text, command.Args...)

		// Without an argument, .APIVersions.Has may just read the keys of nested maps, and must stay. The argument can
		// also be piped in, as in "apps/v1" | .Capabilities.APIVersions.Has.
		hasArgument := i > 0 || len(command.Args) > 1
		start, fields := fieldsOf(command)
		before, asks := strings.CutSuffix(fields, helmCall)
		// The text is only overwritten if it really has these fields at that position.
		if asks && hasArgument && bytes.HasPrefix(text[start:], []byte(fields)) {
			copy(text[start:], before+wrapperCall)
		}
	}
}

// fieldsOf returns the chain of fields that a command calls, and its position. It is empty for other commands.
func fieldsOf(command *parse.CommandNode) (parse.Pos, string) {
	switch n := command.Args[0].(type) {
	case *parse.FieldNode, *parse.VariableNode:
		return command.Pos, n.String()
	case *parse.ChainNode:
		// These are fields after parentheses, as in (.Capabilities).APIVersions.Has.
		return n.Pos, "." + strings.Join(n.Field, ".")
	}
	return command.Pos, ""
}
