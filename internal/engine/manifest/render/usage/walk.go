package usage

import (
	"slices"
	"strings"
	"text/template/parse"
)

// scope is a place in a template.
type scope struct {
	*Usage
	template string
	dot      []variable
}

// operand is an argument of a function. text is only set for a text in quotes.
type operand struct {
	value []variable
	text  string
}

func (s scope) declared(name string) variable { return variable{name: name + " in " + s.template} }

func (s scope) node(node parse.Node) {
	switch n := node.(type) {
	case *parse.ListNode:
		if n != nil {
			for _, child := range n.Nodes {
				s.node(child)
			}
		}
	case *parse.ActionNode:
		value := s.pipe(n.Pipe)
		isPrinted := len(n.Pipe.Decl) == 0
		if isPrinted {
			s.consume(value)
		}
	case *parse.TemplateNode:
		s.pass(s.pipe(n.Pipe), argumentOf(n.Name))
	case *parse.IfNode:
		s.pipe(n.Pipe)
		s.branches(n.BranchNode, s.dot)
	case *parse.WithNode:
		s.branches(n.BranchNode, s.pipe(n.Pipe))
	case *parse.RangeNode:
		value := s.pipe(n.Pipe)
		s.consume(value)
		for _, declared := range n.Pipe.Decl {
			s.pass([]variable{anything}, s.declared(declared.Ident[0]))
		}
		s.branches(n.BranchNode, append(value, anything))
	}
}

// branches walks both branches of a block. The first one has another dot.
func (s scope) branches(block parse.BranchNode, dot []variable) {
	s.node(block.ElseList)
	s.dot = slices.Clip(dot)
	s.node(block.List)
}

// pipe returns the variables that the value of a pipeline can come from.
func (s scope) pipe(pipe *parse.PipeNode) []variable {
	if pipe == nil {
		return nil
	}
	var piped []operand
	for _, command := range pipe.Cmds {
		piped = []operand{s.command(command, piped)}
	}
	value := slices.Clip(valuesOf(piped))
	for _, declared := range pipe.Decl {
		s.pass(value, s.declared(declared.Ident[0]))
	}
	return value
}

func (s scope) command(command *parse.CommandNode, piped []operand) operand {
	var arguments []operand
	for _, node := range command.Args[1:] {
		arguments = append(arguments, s.operand(node))
	}
	arguments = append(arguments, piped...)
	if function, ok := command.Args[0].(*parse.IdentifierNode); ok {
		return operand{value: s.call(function.Ident, arguments)}
	}
	first := s.operand(command.Args[0])
	if len(arguments) == 0 {
		return first
	}
	// A method can be given a key, as in .Values.Table "image".
	for _, argument := range arguments {
		s.read([]variable{anything}, strings.Split(argument.text, ".")...)
	}
	return operand{value: s.opaque(arguments)}
}

func (s scope) operand(node parse.Node) operand {
	var value []variable
	switch n := node.(type) {
	case *parse.StringNode:
		s.quote(n.Text)
		return operand{text: n.Text}
	case *parse.DotNode:
		value = s.dot
	case *parse.FieldNode:
		value = s.read(s.dot, n.Ident...)
	case *parse.VariableNode:
		value = s.read([]variable{s.declared(n.Ident[0])}, n.Ident[1:]...)
	case *parse.ChainNode:
		value = s.read(s.operand(n.Node).value, n.Field...)
	case *parse.PipeNode:
		value = s.pipe(n)
	}
	return operand{value: value}
}

func valuesOf(operands []operand) []variable {
	var all []variable
	for _, one := range operands {
		all = append(all, one.value...)
	}
	return all
}
