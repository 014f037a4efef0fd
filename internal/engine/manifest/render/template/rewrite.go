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
	// what calls of random functions are replaced by
	helpersFunction = "_generated"
)

// rewriter adds features to a parsed template that text/template does not have. It counts the
// steps, so that every template ends. It records which line of the template created which part of
// the output. It prevents that null is printed, and allows some fields to be missing.
type rewriter struct {
	file     int // the number of the file, for marks; -1 for a text of tpl
	newlines []int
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

// tree rewrites a template in place.
func (r *rewriter) tree(tree *parse.Tree) {
	r.list(tree.Root)
	pos := tree.Root.Position()
	nodes := append([]parse.Node{r.action(enterFunction, pos)}, tree.Root.Nodes...)
	tree.Root.Nodes = append(nodes, r.action(leaveFunction, pos))
}

func (r *rewriter) list(list *parse.ListNode) {
	if list == nil {
		return
	}
	nodes := []parse.Node{r.action(atFunction, list.Position())}
	for _, node := range list.Nodes {
		switch n := node.(type) {
		case *parse.TextNode:
			nodes = append(nodes, r.action(atFunction, n.Pos))
		case *parse.ActionNode:
			r.printed(n)
		case *parse.IfNode:
			r.branch(&n.BranchNode)
		case *parse.WithNode:
			r.branch(&n.BranchNode)
		case *parse.RangeNode:
			r.branch(&n.BranchNode)
		case *parse.TemplateNode:
			r.pipe(n.Pipe, mustExist)
		}
		nodes = append(nodes, node)
	}
	list.Nodes = nodes
}

// branch rewrites if, with and range, which check whether a value exists.
func (r *rewriter) branch(branch *parse.BranchNode) {
	r.pipe(branch.Pipe, mayBeMissing)
	r.list(branch.List)
	r.list(branch.ElseList)
}

// printed rewrites an action. An assignment prints nothing.
func (r *rewriter) printed(action *parse.ActionNode) {
	if len(action.Pipe.Decl) > 0 {
		r.pipe(action.Pipe, mayBeMissing)
		return
	}
	call := r.call(printFunction, action.Pos)
	call.Args = append(call.Args, text(action.Pipe.String(), action.Pos))
	r.pipe(action.Pipe, mustExist)
	action.Pipe.Cmds = append(action.Pipe.Cmds, call)
}

// action returns {{ function FILE LINE }}.
func (r *rewriter) action(function string, pos parse.Pos) parse.Node {
	pipe := &parse.PipeNode{NodeType: parse.NodePipe, Pos: pos, Cmds: []*parse.CommandNode{r.call(function, pos)}}
	return &parse.ActionNode{NodeType: parse.NodeAction, Pos: pos, Line: r.line(pos), Pipe: pipe}
}

func (r *rewriter) call(function string, pos parse.Pos) *parse.CommandNode {
	name := parse.NewIdentifier(function).SetPos(pos)
	args := []parse.Node{name, number(r.file, pos), number(r.line(pos), pos)}
	return &parse.CommandNode{NodeType: parse.NodeCommand, Pos: pos, Args: args}
}

func number(value int, pos parse.Pos) parse.Node {
	return &parse.NumberNode{NodeType: parse.NodeNumber, Pos: pos, IsInt: true, Int64: int64(value), Text: strconv.Itoa(value)}
}

func text(value string, pos parse.Pos) parse.Node {
	return &parse.StringNode{NodeType: parse.NodeString, Pos: pos, Quoted: strconv.Quote(value), Text: value}
}

// line returns the line of a position, from 1.
func (r *rewriter) line(pos parse.Pos) int {
	return sort.SearchInts(r.newlines, int(pos)) + 1
}
