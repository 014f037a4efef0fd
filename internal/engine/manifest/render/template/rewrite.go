package template

import (
	"sort"
	"strconv"
	"strings"
	"text/template/parse"
)

// Functions that templates cannot call. They are added to a template after parsing.
const (
	enterFunction = "_enter" // a template begins
	leaveFunction = "_leave" // it ends
	atFunction    = "_at"    // a line of text, or the turn of a loop
	printFunction = "_print" // a value is printed
	fieldFunction = "_field" // a field is read that need not exist
	// helpersFunction returns the functions of the session, which replace random functions.
	helpersFunction = "_generated"
)

// rewriter adds features to a parsed template that text/template does not have. It counts the
// steps, so that every template ends. It records which line of the template created which part of
// the output. It prevents that null is printed, and allows some fields to be missing.
type rewriter struct {
	file     int   // the number of the file, for marks; -1 for a text of tpl
	newlines []int // the offsets of the line breaks in the text
}

func newRewriter(file int, text string) *rewriter {
	r := &rewriter{file: file}
	for at := 0; ; at++ {
		next := strings.IndexByte(text[at:], '\n')
		if next < 0 {
			return r
		}
		at += next
		r.newlines = append(r.newlines, at)
	}
}

// rewriteTree rewrites a template in place, and puts it between the two calls that count the depth of a recursion.
func (r *rewriter) rewriteTree(tree *parse.Tree) {
	r.rewriteList(tree.Root)

	pos := tree.Root.Position()
	nodes := append([]parse.Node{r.newAction(enterFunction, pos)}, tree.Root.Nodes...)
	tree.Root.Nodes = append(nodes, r.newAction(leaveFunction, pos))
}

// rewriteList rewrites the body of a template, or of an if, with or range. It inserts a step at the start, which
// counts each turn of a loop, and one before each text, which notes its line.
func (r *rewriter) rewriteList(list *parse.ListNode) {
	if list == nil {
		return // There is no else.
	}

	nodes := []parse.Node{r.newAction(atFunction, list.Position())}
	for _, node := range list.Nodes {
		switch n := node.(type) {
		case *parse.TextNode:
			nodes = append(nodes, r.newAction(atFunction, n.Pos))
		case *parse.ActionNode:
			r.rewriteAction(n)
		case *parse.IfNode:
			r.rewriteBranch(&n.BranchNode)
		case *parse.WithNode:
			r.rewriteBranch(&n.BranchNode)
		case *parse.RangeNode:
			r.rewriteBranch(&n.BranchNode)
		case *parse.TemplateNode:
			r.rewritePipe(n.Pipe, mustExist)
		}
		nodes = append(nodes, node)
	}
	list.Nodes = nodes
}

// rewriteBranch rewrites if, with and range. They ask whether a value exists, so its field may be missing.
func (r *rewriter) rewriteBranch(branch *parse.BranchNode) {
	r.rewritePipe(branch.Pipe, mayBeMissing)
	r.rewriteList(branch.List)
	r.rewriteList(branch.ElseList)
}

// rewriteAction turns {{ .a }} into {{ .a | _print FILE LINE ".a" }}, which checks the value before it is printed.
func (r *rewriter) rewriteAction(action *parse.ActionNode) {
	if len(action.Pipe.Decl) > 0 {
		// An assignment, such as {{ $x := .a }}, prints nothing, and its field may be missing.
		r.rewritePipe(action.Pipe, mayBeMissing)
		return
	}

	// Quote the pipeline before it is rewritten, so that errors show what the author wrote.
	call := r.newCall(printFunction, action.Pos)
	call.Args = append(call.Args, stringNode(action.Pipe.String(), action.Pos))
	r.rewritePipe(action.Pipe, mustExist)
	action.Pipe.Cmds = append(action.Pipe.Cmds, call)
}

// newAction returns {{ function FILE LINE }}.
func (r *rewriter) newAction(function string, pos parse.Pos) parse.Node {
	pipe := &parse.PipeNode{NodeType: parse.NodePipe, Pos: pos, Cmds: []*parse.CommandNode{r.newCall(function, pos)}}
	return &parse.ActionNode{NodeType: parse.NodeAction, Pos: pos, Line: r.line(pos), Pipe: pipe}
}

// newCall returns the command "function FILE LINE".
func (r *rewriter) newCall(function string, pos parse.Pos) *parse.CommandNode {
	name := parse.NewIdentifier(function).SetPos(pos)
	args := []parse.Node{name, numberNode(r.file, pos), numberNode(r.line(pos), pos)}
	return &parse.CommandNode{NodeType: parse.NodeCommand, Pos: pos, Args: args}
}

func numberNode(value int, pos parse.Pos) parse.Node {
	return &parse.NumberNode{NodeType: parse.NodeNumber, Pos: pos, IsInt: true, Int64: int64(value), Text: strconv.Itoa(value)}
}

func stringNode(value string, pos parse.Pos) parse.Node {
	return &parse.StringNode{NodeType: parse.NodeString, Pos: pos, Quoted: strconv.Quote(value), Text: value}
}

// line returns the line of a position, from 1.
func (r *rewriter) line(pos parse.Pos) int {
	return sort.SearchInts(r.newlines, int(pos)) + 1
}
