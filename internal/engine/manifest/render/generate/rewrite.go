package generate

import (
	"slices"
	"strconv"
	"strings"
	"text/template/parse"
)

// variable is the variable with the functions of a [Session] in rewritten templates.
const variable = "$_generated"

// Source is the text of a file with templates.
type Source struct {
	// File is the path of the file. It is empty for an argument of tpl, which is never shown,
	// because it may contain secrets.
	File string
	Text string
	// Left is the left delimiter; "{{" if it is empty.
	Left string
	// Open is the expression that returns [Session.Helpers].
	Open *parse.CommandNode
	// WatchOnly is for templates that seem to generate nothing. All calls still reach the session, but without
	// their identities, which slow down each include. So if [Session.Asked], the caller must start again without it.
	WatchOnly bool
}

// Rewrite replaces the calls in a parsed template, in place. main means that the tree is the file
// itself, and not a template that it defines. Rewrite reports whether it has replaced anything.
func (s Source) Rewrite(tree *parse.Tree, main bool) bool {
	if tree == nil || tree.Root == nil {
		return false
	}
	r := &rewriter{source: s, sites: newSites(s, tree.Root)}
	r.list(tree.Root)
	if !r.used {
		return false
	}
	pos := tree.Root.Pos
	start := []parse.Node{assign(pos, variable, s.Open)}
	if main && s.File != "" {
		start = append(start, assign(pos, "$_", r.call(pos, "begin", text(pos, s.File))))
	}
	tree.Root.Nodes = append(start, tree.Root.Nodes...)
	return true
}

// rewriter rewrites one template.
type rewriter struct {
	source Source
	sites  *sites
	// used means that a helper is called.
	used bool
	// loops are the variables of the loops around the current node, as pairs of key and item.
	// named counts all loops.
	loops     []string
	loopsUsed bool
	named     int
}

func (r *rewriter) list(list *parse.ListNode) {
	if list == nil {
		return
	}
	nodes := make([]parse.Node, 0, len(list.Nodes))
	for _, node := range list.Nodes {
		switch n := node.(type) {
		case *parse.ActionNode:
			r.pipe(n.Pipe, r.siteOf(n.Pipe))
		case *parse.IfNode:
			r.branch(&n.BranchNode)
		case *parse.WithNode:
			r.branch(&n.BranchNode)
		case *parse.RangeNode:
			r.loop(&n.BranchNode)
		case *parse.TemplateNode:
			if r.source.WatchOnly {
				r.pipe(n.Pipe, "")
				break
			}
			site := r.sites.at(n.Pos)
			arguments := append([]parse.Node{text(n.Pos, site), text(n.Pos, n.Name)}, r.items(n.Pos)...)
			enter := r.call(n.Pos, "enter", arguments...)
			r.pipe(n.Pipe, site)
			leave := r.call(n.Pos, "leave", text(n.Pos, ""))
			nodes = append(nodes, assign(n.Pos, "$_", enter), node, assign(n.Pos, "$_", leave))
			continue
		}
		nodes = append(nodes, node)
	}
	list.Nodes = nodes
}

// siteOf returns the site of a pipeline. It is empty if the pipeline cannot generate a value,
// because only the identity of a value contains it.
func (r *rewriter) siteOf(pipe *parse.PipeNode) string {
	if r.source.WatchOnly || !mayGenerate(pipe) {
		return ""
	}
	return r.sites.of(pipe)
}

// mayGenerate reports whether an expression calls another template, or a function that is not
// repeatable.
func mayGenerate(node parse.Node) bool {
	switch n := node.(type) {
	case *parse.PipeNode:
		return slices.ContainsFunc(n.Cmds, func(command *parse.CommandNode) bool { return slices.ContainsFunc(command.Args, mayGenerate) })
	case *parse.ChainNode:
		return mayGenerate(n.Node)
	case *parse.IdentifierNode:
		return including[n.Ident] != "" || KindOf(n.Ident) != Repeatable
	}
	return false
}

// including contains the functions that evaluate another template, with the helpers that announce
// them.
var including = map[string]string{"include": "enter", "tpl": "text"}

func (r *rewriter) branch(branch *parse.BranchNode) {
	r.pipe(branch.Pipe, r.siteOf(branch.Pipe))
	r.list(branch.List)
	r.list(branch.ElseList)
}

// loop rewrites a loop. If a call in it needs the item, the loop gets its own variables for key and
// item, and assigns them to the original variables.
func (r *rewriter) loop(branch *parse.BranchNode) {
	r.pipe(branch.Pipe, r.siteOf(branch.Pipe))
	r.named++
	number := strconv.Itoa(r.named)
	around := r.loopsUsed
	key := "$_key" + number
	item := "$_item" + number
	r.loops = append(r.loops, key, item)
	r.loopsUsed = false
	r.list(branch.List)
	inside := r.loopsUsed
	r.loops = r.loops[:len(r.loops)-2]
	r.loopsUsed = around || inside
	r.list(branch.ElseList)
	if !inside {
		return
	}
	pipe := branch.Pipe
	pos := branch.Pipe.Pos
	var own []parse.Node
	for i, declared := range pipe.Decl {
		from := item
		if i == 0 && len(pipe.Decl) == 2 {
			from = key
		}
		action := assign(pos, declared.Ident[0], command(pos, named(pos, from)))
		action.Pipe.IsAssign = pipe.IsAssign
		own = append(own, action)
	}
	branch.List.Nodes = append(own, branch.List.Nodes...)
	if branch.ElseList != nil {
		branch.ElseList.Nodes = append(own, branch.ElseList.Nodes...)
	}
	pipe.Decl = []*parse.VariableNode{named(pos, key), named(pos, item)}
	pipe.IsAssign = false
	pipe.Cmds = append(pipe.Cmds, r.call(pos, "items"))
}

// pipe rewrites the commands of a pipeline. site describes the use of its value.
func (r *rewriter) pipe(pipe *parse.PipeNode, site string) {
	if pipe == nil {
		return
	}
	commands := make([]*parse.CommandNode, 0, len(pipe.Cmds))
	for _, command := range pipe.Cmds {
		commands = append(commands, command)
		includes := r.command(command, site)
		if includes {
			commands = append(commands, r.call(command.Pos, "leave"))
		}
	}
	pipe.Cmds = commands
}

// command rewrites a call with its arguments. It reports whether the call includes a template. The
// helper leave must be called after it.
func (r *rewriter) command(command *parse.CommandNode, site string) (includes bool) {
	function, isCall := command.Args[0].(*parse.IdentifierNode)
	own := site
	if isCall && function.Ident == "set" && len(command.Args) > 1 {
		site += " " + r.sites.word(command.Args[1].Position())
	}
	isInternalCall := isCall && strings.HasPrefix(function.Ident, "_")
	for i, argument := range command.Args {
		if i > 0 || !isCall {
			command.Args[i] = r.argument(argument, site)
		}
		if constant, ok := argument.(*parse.StringNode); ok && !isInternalCall {
			site += " " + constant.Text // what a value is for often stands in front of it
		}
	}
	if !isCall {
		return false
	}
	pos := function.Pos
	helper := including[function.Ident]
	switch {
	case helper != "" && len(command.Args) > 1 && !r.source.WatchOnly:
		arguments := append([]parse.Node{text(pos, own), command.Args[1]}, r.items(pos)...)
		command.Args[1] = pipeOf(pos, r.call(pos, helper, arguments...))
		return true
	case function.Ident == "tpl" && len(command.Args) > 1:
		command.Args[1] = pipeOf(pos, r.call(pos, "rewrite", command.Args[1]))
	case KindOf(function.Ident) != Repeatable:
		wholeNumbers(command.Args[1:])
		replacement := []parse.Node{parse.NewIdentifier("call").SetPos(pos), r.function(function, own)}
		command.Args = append(replacement, command.Args[1:]...)
	}
	return false
}

// argument rewrites an operand and returns its replacement.
func (r *rewriter) argument(node parse.Node, site string) parse.Node {
	switch n := node.(type) {
	case *parse.PipeNode:
		r.pipe(n, site)
	case *parse.ChainNode:
		n.Node = r.argument(n.Node, site)
	case *parse.IdentifierNode:
		if KindOf(n.Ident) != Repeatable {
			return pipeOf(n.Pos, command(n.Pos, parse.NewIdentifier("call").SetPos(n.Pos), r.function(n, site)))
		}
	}
	return node
}

// function returns the expression that replaces a function.
func (r *rewriter) function(function *parse.IdentifierNode, site string) parse.Node {
	pos := function.Pos
	if KindOf(function.Ident) == Unordered {
		r.used = true
		return named(pos, variable, function.Ident)
	}
	place := function.Ident
	if r.source.File != "" {
		place = r.source.File + ": " + r.sites.call(pos)
	}
	arguments := append([]parse.Node{text(pos, function.Ident), text(pos, site), text(pos, place)}, r.items(pos)...)
	return pipeOf(pos, r.call(pos, "value", arguments...))
}

// items returns the variables of all loops around a call.
func (r *rewriter) items(pos parse.Pos) []parse.Node {
	nodes := make([]parse.Node, len(r.loops))
	for i, name := range r.loops {
		nodes[i] = named(pos, name)
	}
	r.loopsUsed = r.loopsUsed || len(nodes) > 0
	return nodes
}

// call returns the call of a helper.
func (r *rewriter) call(pos parse.Pos, helper string, arguments ...parse.Node) *parse.CommandNode {
	r.used = true
	callee := []parse.Node{parse.NewIdentifier("call").SetPos(pos), named(pos, variable, helper)}
	return command(pos, append(callee, arguments...)...)
}

// wholeNumbers removes the fraction of constants like 365.0. Functions only accept them as whole
// numbers if they are called directly.
func wholeNumbers(arguments []parse.Node) {
	for _, argument := range arguments {
		if number, ok := argument.(*parse.NumberNode); ok && number.IsInt {
			number.Text = strconv.FormatInt(number.Int64, 10)
		}
	}
}

func command(pos parse.Pos, arguments ...parse.Node) *parse.CommandNode {
	return &parse.CommandNode{NodeType: parse.NodeCommand, Pos: pos, Args: arguments}
}

func pipeOf(pos parse.Pos, command *parse.CommandNode) *parse.PipeNode {
	return &parse.PipeNode{NodeType: parse.NodePipe, Pos: pos, Cmds: []*parse.CommandNode{command}}
}

func named(pos parse.Pos, name ...string) *parse.VariableNode {
	return &parse.VariableNode{NodeType: parse.NodeVariable, Pos: pos, Ident: name}
}

func text(pos parse.Pos, value string) parse.Node {
	return &parse.StringNode{NodeType: parse.NodeString, Pos: pos, Quoted: strconv.Quote(value), Text: value}
}

// assign returns the action {{ $name := command }}.
func assign(pos parse.Pos, name string, value *parse.CommandNode) *parse.ActionNode {
	pipe := pipeOf(pos, value)
	pipe.Decl = []*parse.VariableNode{named(pos, name)}
	return &parse.ActionNode{NodeType: parse.NodeAction, Pos: pos, Pipe: pipe}
}
