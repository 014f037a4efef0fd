package template

import (
	"fmt"
	"reflect"
	"text/template/parse"
)

// existence determines whether a field must exist.
type existence int

const (
	mustExist existence = iota
	mayBeMissing
)

// askers contains the functions that accept missing arguments, or only pass them on. For all
// others, a missing field is an error.
var askers = map[string]bool{
	"default": true, "coalesce": true, "required": true, "empty": true, "ternary": true,
	"and": true, "or": true, "not": true, "all": true, "any": true,
	"eq": true, "ne": true, "deepEqual": true,
	"kindOf": true, "kindIs": true, "typeOf": true, "typeIs": true, "typeIsLike": true,
	"dict": true, "list": true, "tuple": true, "set": true, "compact": true, "mustCompact": true,
}

// pipe rewrites the fields of a pipeline. want applies to its value.
func (r *rewriter) pipe(pipe *parse.PipeNode, want existence) {
	if pipe == nil {
		return
	}
	for i, command := range pipe.Cmds {
		existence := want
		if i+1 < len(pipe.Cmds) {
			existence = r.existenceFor(pipe.Cmds[i+1])
		}
		// The field of a later command may be a method that takes the value.
		if len(command.Args) == 1 && i == 0 {
			command.Args[0] = r.argument(command.Args[0], existence)
			continue
		}
		forArguments := r.existenceFor(command)
		for at := 1; at < len(command.Args); at++ {
			command.Args[at] = r.argument(command.Args[at], forArguments)
		}
		if inner, ok := command.Args[0].(*parse.PipeNode); ok {
			r.pipe(inner, mustExist)
		}
	}
}

// existenceFor returns whether the arguments of a command must exist.
func (r *rewriter) existenceFor(command *parse.CommandNode) existence {
	if name, ok := command.Args[0].(*parse.IdentifierNode); ok && askers[name.Ident] {
		return mayBeMissing
	}
	return mustExist
}

// argument rewrites one operand and returns its replacement.
func (r *rewriter) argument(node parse.Node, want existence) parse.Node {
	switch n := node.(type) {
	case *parse.PipeNode:
		r.pipe(n, want)
	case *parse.ChainNode:
		n.Node = r.argument(n.Node, mustExist)
	}
	if want == mustExist {
		return node
	}
	owner, field := lastField(node)
	if owner == nil {
		return node
	}
	pos := node.Position()
	command := r.call(fieldFunction, pos)
	command.Args = append(command.Args[:1], text(node.String(), pos), owner, text(field, pos))
	return &parse.PipeNode{NodeType: parse.NodePipe, Pos: pos, Cmds: []*parse.CommandNode{command}}
}

// lastField splits .a.b into .a and b. owner is nil if the node is not a field.
func lastField(node parse.Node) (owner parse.Node, field string) {
	switch n := node.(type) {
	case *parse.FieldNode:
		last := len(n.Ident) - 1
		if last == 0 {
			return &parse.DotNode{NodeType: parse.NodeDot, Pos: n.Pos}, n.Ident[0]
		}
		return &parse.FieldNode{NodeType: parse.NodeField, Pos: n.Pos, Ident: n.Ident[:last]}, n.Ident[last]
	case *parse.VariableNode:
		if last := len(n.Ident) - 1; last > 0 {
			return &parse.VariableNode{NodeType: parse.NodeVariable, Pos: n.Pos, Ident: n.Ident[:last]}, n.Ident[last]
		}
	case *parse.ChainNode:
		last := len(n.Field) - 1
		if last == 0 {
			return n.Node, n.Field[0]
		}
		return &parse.ChainNode{NodeType: parse.NodeChain, Pos: n.Pos, Node: n.Node, Field: n.Field[:last]}, n.Field[last]
	}
	return nil, ""
}

// optionalField reads a field that may not exist. Its owner must exist. text is the expression in
// the template.
func optionalField(text string, owner any, field string) (any, error) {
	value := reflect.ValueOf(owner)
	if !value.IsValid() {
		return nil, fmt.Errorf("%s: %q cannot be read, because the value that should contain it is null", text, field)
	}
	if value.Kind() == reflect.Map && value.Type().Key().Kind() == reflect.String {
		found := value.MapIndex(reflect.ValueOf(field).Convert(value.Type().Key()))
		if !found.IsValid() {
			return nil, nil
		}
		return found.Interface(), nil
	}
	method := value.MethodByName(field)
	isGetter := method.IsValid() && method.Type().NumIn() == 0 && method.Type().NumOut() == 1
	if isGetter {
		return method.Call(nil)[0].Interface(), nil
	}
	value = reflect.Indirect(value)
	if value.Kind() == reflect.Struct {
		if found := value.FieldByName(field); found.IsValid() && found.CanInterface() {
			return found.Interface(), nil
		}
	}
	return nil, fmt.Errorf("%s: %s", text, noSuchField(field, fmt.Sprintf("%T", owner)))
}
