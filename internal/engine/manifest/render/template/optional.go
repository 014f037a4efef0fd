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

// acceptsMissing contains the functions that accept missing arguments, or only pass them on. For all
// others, a missing field is an error.
var acceptsMissing = map[string]bool{
	"default": true, "coalesce": true, "required": true, "empty": true, "ternary": true,
	"and": true, "or": true, "not": true, "all": true, "any": true,
	"eq": true, "ne": true, "deepEqual": true,
	"kindOf": true, "kindIs": true, "typeOf": true, "typeIs": true, "typeIsLike": true,
	"dict": true, "list": true, "tuple": true, "set": true, "compact": true, "mustCompact": true,
}

// rewritePipe makes the fields of a pipeline optional where they may be missing. want says whether the pipeline's own
// value may be missing, as it may in an if.
func (r *rewriter) rewritePipe(pipe *parse.PipeNode, want existence) {
	if pipe == nil {
		return // {{ template "name" }} has no pipeline.
	}

	for i, command := range pipe.Cmds {
		// In {{ .port | default 80 }}, the next command gets the result, and so decides whether it may be missing.
		forResult := want
		if i+1 < len(pipe.Cmds) {
			forResult = r.existenceFor(pipe.Cmds[i+1])
		}

		// The pipeline begins with a plain value, such as .port. In a later command, a lone field would be a method
		// that gets the piped value, and must stay as it is.
		if len(command.Args) == 1 && i == 0 {
			command.Args[0] = r.rewriteArgument(command.Args[0], forResult)
			continue
		}

		forArguments := r.existenceFor(command)
		for at := 1; at < len(command.Args); at++ {
			command.Args[at] = r.rewriteArgument(command.Args[at], forArguments)
		}
		// A pipeline in parentheses can also stand in the place of the function.
		if inner, ok := command.Args[0].(*parse.PipeNode); ok {
			r.rewritePipe(inner, mustExist)
		}
	}
}

// existenceFor returns whether the arguments of a command must exist.
func (r *rewriter) existenceFor(command *parse.CommandNode) existence {
	if name, ok := command.Args[0].(*parse.IdentifierNode); ok && acceptsMissing[name.Ident] {
		return mayBeMissing
	}
	return mustExist
}

// rewriteArgument rewrites one operand and returns its replacement. A field .a.b that may be missing becomes (_field
// ".a.b" .a "b"), which calls [optionalField]. So only the last key is optional.
func (r *rewriter) rewriteArgument(node parse.Node, want existence) parse.Node {
	switch n := node.(type) {
	case *parse.PipeNode:
		r.rewritePipe(n, want)
	case *parse.ChainNode:
		// In (.a).b, the value in parentheses must exist.
		n.Node = r.rewriteArgument(n.Node, mustExist)
	}

	if want == mustExist {
		return node
	}
	owner, field := lastField(node)
	if owner == nil {
		return node // A constant, a plain variable or a call has no field that could be missing.
	}

	pos := node.Position()
	command := r.newCall(fieldFunction, pos)
	// Replace the file and the line, which newCall has added as arguments.
	command.Args = append(command.Args[:1], stringNode(node.String(), pos), owner, stringNode(field, pos))
	return &parse.PipeNode{NodeType: parse.NodePipe, Pos: pos, Cmds: []*parse.CommandNode{command}}
}

// lastField splits .a.b into .a and b. owner is nil if the node is not a field.
func lastField(node parse.Node) (owner parse.Node, field string) {
	switch n := node.(type) {
	case *parse.FieldNode:
		// .a or .a.b
		last := len(n.Ident) - 1
		if last == 0 {
			return &parse.DotNode{NodeType: parse.NodeDot, Pos: n.Pos}, n.Ident[0]
		}
		return &parse.FieldNode{NodeType: parse.NodeField, Pos: n.Pos, Ident: n.Ident[:last]}, n.Ident[last]
	case *parse.VariableNode:
		// $x.a, but not $x alone
		if last := len(n.Ident) - 1; last > 0 {
			return &parse.VariableNode{NodeType: parse.NodeVariable, Pos: n.Pos, Ident: n.Ident[:last]}, n.Ident[last]
		}
	case *parse.ChainNode:
		// (pipeline).a or (pipeline).a.b
		last := len(n.Field) - 1
		if last == 0 {
			return n.Node, n.Field[0]
		}
		return &parse.ChainNode{NodeType: parse.NodeChain, Pos: n.Pos, Node: n.Node, Field: n.Field[:last]}, n.Field[last]
	}
	return nil, ""
}

// optionalField reads a field of owner as text/template would, but returns nil for a key that a map lacks. A null
// owner, or a missing field of a struct, is still an error. text is the expression in the template, for errors.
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

	// The field can be a method, as in {{ if now.Year }}.
	method := value.MethodByName(field)
	isGetter := method.IsValid() && method.Type().NumIn() == 0 && method.Type().NumOut() == 1
	if isGetter {
		return method.Call(nil)[0].Interface(), nil
	}

	// Functions such as component and kubernetesVersion return a struct, or a pointer to one.
	value = reflect.Indirect(value)
	if value.Kind() == reflect.Struct {
		if found := value.FieldByName(field); found.IsValid() && found.CanInterface() {
			return found.Interface(), nil
		}
	}
	return nil, fmt.Errorf("%s: %s", text, noSuchField(field, fmt.Sprintf("%T", owner)))
}
