package generate

import (
	"slices"
	"strconv"
	"strings"
	"text/template"
	"text/template/parse"
)

// helpersVariable is the variable with the functions of a [Session] in rewritten templates.
const helpersVariable = "$_generated"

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
	// their identities, which slow down each include. So if [Session.NeededValues], the caller must start again without it.
	WatchOnly bool
}

// Rewrite replaces the calls of functions that are not repeatable, and announces each include to the session. It
// changes the tree in place, and reports whether it has replaced anything. main means that the tree is the file
// itself, and not a template that it defines.
func (s Source) Rewrite(tree *parse.Tree, main bool) bool {
	if tree == nil || tree.Root == nil {
		return false
	}

	r := &rewriter{source: s, sites: newSites(s, tree.Root)}
	r.rewriteList(tree.Root)
	if !r.usesHelpers {
		return false
	}

	// Each template needs its own declaration of the variable, because templates do not share variables.
	pos := tree.Root.Pos
	start := []parse.Node{assignNode(pos, helpersVariable, s.Open)}
	if main && s.File != "" {
		// Tell the session which file the following calls belong to. An argument of tpl belongs to its caller's file.
		start = append(start, assignNode(pos, "$_", r.helperCall(pos, "begin", stringNode(pos, s.File))))
	}
	tree.Root.Nodes = append(start, tree.Root.Nodes...)
	return true
}

// rewriter rewrites one template, so that it calls the helpers of [Session.Helpers]. The helpers get the site of each
// call: a text that says what the value is used for, such as the object and the YAML key.
type rewriter struct {
	source Source
	sites  *sites
	// usesHelpers means that a helper is called.
	usesHelpers bool
	// loopVariables are the variables of the loops around the current node, as pairs of key and item.
	loopVariables []string
	// usesLoopVariables means that a call in the current loop has been given these variables.
	usesLoopVariables bool
	// loopCount counts all loops so far, and gives their variables unique names.
	loopCount int
}

// rewriteList rewrites the body of a template, or of an if, with or range.
func (r *rewriter) rewriteList(list *parse.ListNode) {
	if list == nil {
		return // There is no else.
	}

	nodes := make([]parse.Node, 0, len(list.Nodes))
	for _, node := range list.Nodes {
		switch n := node.(type) {
		case *parse.ActionNode:
			r.rewritePipe(n.Pipe, r.siteOf(n.Pipe))
		case *parse.IfNode:
			r.rewriteBranch(&n.BranchNode)
		case *parse.WithNode:
			r.rewriteBranch(&n.BranchNode)
		case *parse.RangeNode:
			r.rewriteLoop(&n.BranchNode)
		case *parse.TemplateNode:
			if r.source.WatchOnly {
				// Identities are not needed, so the session is not told about the included template.
				r.rewritePipe(n.Pipe, "")
				break
			}

			// Unlike include, {{ template }} is no part of a pipeline, so enter and leave become actions around it.
			// They are assignments, which print nothing.
			site := r.sites.ofPosition(n.Pos)
			arguments := append([]parse.Node{stringNode(n.Pos, site), stringNode(n.Pos, n.Name)}, r.loopArguments(n.Pos)...)
			enter := r.helperCall(n.Pos, "enter", arguments...)
			r.rewritePipe(n.Pipe, site)
			leave := r.helperCall(n.Pos, "leave", stringNode(n.Pos, ""))
			nodes = append(nodes, assignNode(n.Pos, "$_", enter), node, assignNode(n.Pos, "$_", leave))
			continue
		}
		nodes = append(nodes, node)
	}
	list.Nodes = nodes
}

// siteOf returns the site of a pipeline. A site is only needed for the identity of a value. So it is empty with
// WatchOnly, and if the pipeline cannot generate a value.
func (r *rewriter) siteOf(pipe *parse.PipeNode) string {
	if r.source.WatchOnly || !mayGenerate(pipe) {
		return ""
	}
	return r.sites.ofPipeline(pipe)
}

// mayGenerate reports whether an expression calls another template, or a function that is not
// repeatable.
func mayGenerate(node parse.Node) bool {
	switch n := node.(type) {
	case *parse.PipeNode:
		return slices.ContainsFunc(n.Cmds, func(command *parse.CommandNode) bool {
			return slices.ContainsFunc(command.Args, mayGenerate)
		})
	case *parse.ChainNode:
		return mayGenerate(n.Node)
	case *parse.IdentifierNode:
		return includeHelpers[n.Ident] != "" || KindOf(n.Ident) != Repeatable
	}
	return false
}

// includeHelpers contains the functions that evaluate another template, with the helpers that announce
// them.
var includeHelpers = map[string]string{"include": "enter", "tpl": "text"}

func (r *rewriter) rewriteBranch(branch *parse.BranchNode) {
	r.rewritePipe(branch.Pipe, r.siteOf(branch.Pipe))
	r.rewriteList(branch.List)
	r.rewriteList(branch.ElseList)
}

// rewriteLoop rewrites a range. A call in its body needs the current key and item for its identity, so that each item
// gets its own password. In that case, {{ range $user := .users }} becomes
//
// {{ range $_key1, $_item1 := .users | call $_generated.items }}{{ $user := $_item1 }}
func (r *rewriter) rewriteLoop(branch *parse.BranchNode) {
	r.rewritePipe(branch.Pipe, r.siteOf(branch.Pipe))

	r.loopCount++
	number := strconv.Itoa(r.loopCount)
	usedBefore := r.usesLoopVariables
	key := "$_key" + number
	item := "$_item" + number

	// Rewrite the body, and find out whether it uses the variables. If so, it also uses those of the outer loops.
	r.loopVariables = append(r.loopVariables, key, item)
	r.usesLoopVariables = false
	r.rewriteList(branch.List)
	usedInBody := r.usesLoopVariables
	r.loopVariables = r.loopVariables[:len(r.loopVariables)-2]
	r.usesLoopVariables = usedBefore || usedInBody
	r.rewriteList(branch.ElseList)
	if !usedInBody {
		return
	}

	// Give the author's variables their values. Of two variables, the first is the key. A single one is the item.
	pipe := branch.Pipe
	pos := branch.Pipe.Pos
	var assignments []parse.Node
	for i, declared := range pipe.Decl {
		from := item
		if i == 0 && len(pipe.Decl) == 2 {
			from = key
		}
		action := assignNode(pos, declared.Ident[0], commandNode(pos, variableNode(pos, from)))
		action.Pipe.IsAssign = pipe.IsAssign // Keep the author's "=" or ":=".
		assignments = append(assignments, action)
	}
	branch.List.Nodes = append(assignments, branch.List.Nodes...)
	if branch.ElseList != nil {
		// The variables of a range are also visible in its else.
		branch.ElseList.Nodes = append(assignments, branch.ElseList.Nodes...)
	}

	pipe.Decl = []*parse.VariableNode{variableNode(pos, key), variableNode(pos, item)}
	pipe.IsAssign = false
	pipe.Cmds = append(pipe.Cmds, r.helperCall(pos, "items"))
}

// rewritePipe rewrites the commands of a pipeline. site describes the use of its value.
func (r *rewriter) rewritePipe(pipe *parse.PipeNode, site string) {
	if pipe == nil {
		return // {{ template "name" }} has no pipeline.
	}

	commands := make([]*parse.CommandNode, 0, len(pipe.Cmds))
	for _, command := range pipe.Cmds {
		commands = append(commands, command)
		includes := r.rewriteCommand(command, site)
		if includes {
			commands = append(commands, r.helperCall(command.Pos, "leave"))
		}
	}
	pipe.Cmds = commands
}

// rewriteCommand rewrites a command with its arguments. It returns true if it has announced an include or tpl to the
// session. The caller must then pipe the result into the helper leave.
func (r *rewriter) rewriteCommand(command *parse.CommandNode, site string) (includes bool) {
	function, isCall := command.Args[0].(*parse.IdentifierNode)
	commandSite := site

	// In set $data "password" (randAlphaNum 10), the map and the key say what the value is for. So they extend the
	// site of the arguments behind them, as does any string constant.
	if isCall && function.Ident == "set" && len(command.Args) > 1 {
		site += " " + r.sites.variableAt(command.Args[1].Position())
	}
	// Package template inserts calls such as _field, whose strings the author has not written.
	isInternalCall := isCall && strings.HasPrefix(function.Ident, "_")
	for i, argument := range command.Args {
		// The name of the called function is handled below.
		if i > 0 || !isCall {
			command.Args[i] = r.rewriteArgument(argument, site)
		}
		if constant, ok := argument.(*parse.StringNode); ok && !isInternalCall {
			site += " " + constant.Text
		}
	}
	if !isCall {
		return false
	}

	pos := function.Pos
	helper := includeHelpers[function.Ident]
	switch {
	case helper != "" && len(command.Args) > 1 && !r.source.WatchOnly:
		// Pass the first argument of include or tpl through the helper that tells the session about it.
		arguments := append([]parse.Node{stringNode(pos, commandSite), command.Args[1]}, r.loopArguments(pos)...)
		command.Args[1] = pipeNode(pos, r.helperCall(pos, helper, arguments...))
		return true
	case function.Ident == "tpl" && len(command.Args) > 1:
		// Only WatchOnly gets here. The text must still be rewritten, because it may call a random function.
		command.Args[1] = pipeNode(pos, r.helperCall(pos, "rewrite", command.Args[1]))
	case KindOf(function.Ident) != Repeatable:
		// randAlphaNum 10 becomes call REPLACEMENT 10.
		dropZeroFractions(command.Args[1:])
		replacement := []parse.Node{parse.NewIdentifier("call").SetPos(pos), r.replacementFor(function, commandSite)}
		command.Args = append(replacement, command.Args[1:]...)
	}
	return false
}

// rewriteArgument rewrites an operand and returns its replacement.
func (r *rewriter) rewriteArgument(node parse.Node, site string) parse.Node {
	switch n := node.(type) {
	case *parse.PipeNode:
		r.rewritePipe(n, site)
	case *parse.ChainNode:
		n.Node = r.rewriteArgument(n.Node, site)
	case *parse.IdentifierNode:
		// A function without arguments needs no parentheses, such as now in {{ date "2006" now }}.
		if KindOf(n.Ident) != Repeatable {
			return pipeNode(n.Pos, commandNode(n.Pos, parse.NewIdentifier("call").SetPos(n.Pos), r.replacementFor(n, site)))
		}
	}
	return node
}

// replacementFor returns the expression that replaces a function.
func (r *rewriter) replacementFor(function *parse.IdentifierNode, site string) parse.Node {
	pos := function.Pos
	if KindOf(function.Ident) == Unordered {
		// keys and values have sorted variants among the helpers, and nothing has to be stored.
		r.usesHelpers = true
		return variableNode(pos, helpersVariable, function.Ident)
	}

	// place shows the call to users. An argument of tpl has no file, and is not quoted, because it may be secret.
	place := function.Ident
	if r.source.File != "" {
		place = r.source.File + ": " + r.sites.callText(pos)
	}
	arguments := append([]parse.Node{stringNode(pos, function.Ident), stringNode(pos, site), stringNode(pos, place)},
		r.loopArguments(pos)...)
	return pipeNode(pos, r.helperCall(pos, "value", arguments...))
}

// loopArguments returns the variables of all loops around a call, and notes that these loops must declare them.
func (r *rewriter) loopArguments(pos parse.Pos) []parse.Node {
	nodes := make([]parse.Node, len(r.loopVariables))
	for i, name := range r.loopVariables {
		nodes[i] = variableNode(pos, name)
	}
	r.usesLoopVariables = r.usesLoopVariables || len(nodes) > 0
	return nodes
}

// helperCall returns the command "call $_generated.HELPER ARGUMENTS", and notes that the variable must be declared.
func (r *rewriter) helperCall(pos parse.Pos, helper string, arguments ...parse.Node) *parse.CommandNode {
	r.usesHelpers = true
	callee := []parse.Node{parse.NewIdentifier("call").SetPos(pos), variableNode(pos, helpersVariable, helper)}
	return commandNode(pos, append(callee, arguments...)...)
}

// dropZeroFractions turns constants like 365.0 into 365. text/template converts them for an int parameter in a direct
// call, but passes a float through the function "call".
func dropZeroFractions(arguments []parse.Node) {
	for _, argument := range arguments {
		if number, ok := argument.(*parse.NumberNode); ok && number.IsInt {
			number.Text = strconv.FormatInt(number.Int64, 10)
		}
	}
}

func commandNode(pos parse.Pos, arguments ...parse.Node) *parse.CommandNode {
	return &parse.CommandNode{NodeType: parse.NodeCommand, Pos: pos, Args: arguments}
}

func pipeNode(pos parse.Pos, command *parse.CommandNode) *parse.PipeNode {
	return &parse.PipeNode{NodeType: parse.NodePipe, Pos: pos, Cmds: []*parse.CommandNode{command}}
}

func variableNode(pos parse.Pos, name ...string) *parse.VariableNode {
	return &parse.VariableNode{NodeType: parse.NodeVariable, Pos: pos, Ident: name}
}

func stringNode(pos parse.Pos, value string) parse.Node {
	return &parse.StringNode{NodeType: parse.NodeString, Pos: pos, Quoted: strconv.Quote(value), Text: value}
}

// assignNode returns the action {{ $name := command }}.
func assignNode(pos parse.Pos, name string, value *parse.CommandNode) *parse.ActionNode {
	pipe := pipeNode(pos, value)
	pipe.Decl = []*parse.VariableNode{variableNode(pos, name)}
	return actionNode(pos, pipe)
}

// parsedAction is the model of new actions. To print itself, an action needs the delimiters of a tree, and only the
// parser can give it one.
var parsedAction = template.Must(template.New("").Parse("{{.}}")).Root.Nodes[0].(*parse.ActionNode)

func actionNode(pos parse.Pos, pipe *parse.PipeNode) *parse.ActionNode {
	action := *parsedAction
	action.Pos, action.Pipe = pos, pipe
	return &action
}
