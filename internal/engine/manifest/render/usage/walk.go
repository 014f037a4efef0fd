package usage

import (
	"slices"
	"strings"
	"text/template/parse"
)

// scope is a place in a template. dot lists the variables that "." may come from there.
type scope struct {
	*Usage
	template string
	dot      []variable
}

// operand is an argument of a function. value lists the variables that it may come from. text is only set for a text
// in quotes.
type operand struct {
	value []variable
	text  string
}

// declared returns the variable for a name such as $x. All declarations of that name in one template count as one.
func (s scope) declared(name string) variable { return variable{name: name + " in " + s.template} }

// walk notes what a node and its children do with maps.
func (s scope) walk(node parse.Node) {
	switch n := node.(type) {
	case *parse.ListNode:
		// A block without else has a nil list.
		if n != nil {
			for _, child := range n.Nodes {
				s.walk(child)
			}
		}
	case *parse.ActionNode:
		value := s.walkPipeline(n.Pipe)
		isPrinted := len(n.Pipe.Decl) == 0
		if isPrinted {
			// Unlike an assignment, this puts the whole value into the output.
			s.useWhole(value)
		}
	case *parse.TemplateNode:
		s.pass(s.walkPipeline(n.Pipe), argumentOf(n.Name))
	case *parse.IfNode:
		// A condition reads its fields, but does not use the keys of its result.
		s.walkPipeline(n.Pipe)
		s.walkBranches(n.BranchNode, s.dot)
	case *parse.WithNode:
		s.walkBranches(n.BranchNode, s.walkPipeline(n.Pipe))
	case *parse.RangeNode:
		// A loop sees all keys. Its items have no known key, so they may be anything.
		value := s.walkPipeline(n.Pipe)
		s.useWhole(value)
		for _, declared := range n.Pipe.Decl {
			s.pass([]variable{anything}, s.declared(declared.Ident[0]))
		}
		s.walkBranches(n.BranchNode, append(value, anything))
	}
}

// walkBranches walks both branches of a block. Only the first one gets the new dot, not the else branch.
func (s scope) walkBranches(block parse.BranchNode, dot []variable) {
	s.walk(block.ElseList)
	s.dot = slices.Clip(dot)
	s.walk(block.List)
}

// walkPipeline notes what a pipeline reads and assigns. It returns the variables that its value can come from.
func (s scope) walkPipeline(pipe *parse.PipeNode) []variable {
	if pipe == nil {
		// The action template need not have an argument.
		return nil
	}

	var piped []operand
	for _, command := range pipe.Cmds {
		piped = []operand{s.walkCommand(command, piped)}
	}

	value := slices.Clip(valuesOf(piped))
	for _, declared := range pipe.Decl {
		s.pass(value, s.declared(declared.Ident[0]))
	}
	return value
}

// walkCommand notes what one command of a pipeline does, and returns its result. piped is the result of the previous
// command, if there is one, and becomes the last argument.
func (s scope) walkCommand(command *parse.CommandNode, piped []operand) operand {
	var arguments []operand
	for _, node := range command.Args[1:] {
		arguments = append(arguments, s.walkOperand(node))
	}
	arguments = append(arguments, piped...)

	if function, ok := command.Args[0].(*parse.IdentifierNode); ok {
		return operand{value: s.call(function.Ident, arguments)}
	}
	first := s.walkOperand(command.Args[0])
	if len(arguments) == 0 {
		// The command is only a value, such as .Values.image.
		return first
	}

	// It calls a method. That can be given a path, as in .Values.Table "image".
	for _, argument := range arguments {
		s.read([]variable{anything}, strings.Split(argument.text, ".")...)
	}
	return operand{value: s.callUnknown(arguments)}
}

// walkOperand notes the fields that an argument reads, and returns it. Other constants than texts have no value here.
func (s scope) walkOperand(node parse.Node) operand {
	var value []variable
	switch n := node.(type) {
	case *parse.StringNode:
		s.noteQuoted(n.Text)
		return operand{text: n.Text}
	case *parse.DotNode:
		value = s.dot
	case *parse.FieldNode:
		value = s.read(s.dot, n.Ident...)
	case *parse.VariableNode:
		value = s.read([]variable{s.declared(n.Ident[0])}, n.Ident[1:]...)
	case *parse.ChainNode:
		// These are fields after parentheses, as in (.Values.image).tag.
		value = s.read(s.walkOperand(n.Node).value, n.Field...)
	case *parse.PipeNode:
		value = s.walkPipeline(n)
	}
	return operand{value: value}
}

// valuesOf returns the variables that any of the operands may come from.
func valuesOf(operands []operand) []variable {
	var all []variable
	for _, one := range operands {
		all = append(all, one.value...)
	}
	return all
}
