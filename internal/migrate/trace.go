package migrate

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A trace follows an object whose attributes change, through outputs, variables and local values. That object is
// a whole release, or its metadata. Terraform would not notice a lost attribute inside try or lookup. So every use
// that the trace cannot follow is refused, which leaves the release unconverted.
//
// Its methods take a copy of the trace, so each way of the object has its own state. Their parameters are:
//   - a site, which is the argument that is examined, with its block
//   - an exprStack, which is an expression in that argument, followed by those around it
//   - a nesting, which lists the collections around the object in the expression's value. If it is empty, the value
//     is the object itself.
type trace struct {
	*report
	// reason explains the refusal of such a use.
	reason string
	// keepsAttribute reports whether a reader gets the same attribute as before.
	keepsAttribute func(reader site, name string) bool
	// leavesModule is called for each output or module call through which the object leaves the release's own module.
	// It can be nil.
	leavesModule func(exit site)
	// visited are the arguments on the way so far. Invalid code can lead in a circle.
	visited []*hclsyntax.Attribute
	// passedTry is true once the object has been an argument of try. If one attribute of that argument is unknown, the
	// whole result of try is unknown. The attribute chart_notes is unknown in the plan of the takeover, which is the
	// first plan after the conversion.
	passedTry bool
}

// followExpression examines what happens to the value of the first expression of a stack, which contains the object.
func (t trace) followExpression(s site, stack exprStack, n nesting) {
	if len(stack) == 1 {
		// No expression is around it, so it is the value of the argument.
		t.followArgument(s, n)
		return
	}

	inner := stack[0]
	outer := stack[1]
	loop, isLoop := outer.(*hclsyntax.ForExpr)
	if isLoop && loop.CollExpr == inner && len(n) > 0 {
		// A for expression iterates over a collection around the object. Continue with its variable for the element.
		t.checkUseAfterTry(s, inner)
		for _, p := range pathsFromElement(loop) {
			t.followSteps(s, exprStackOf(s.argument.Expr, p), p[1:], n[1:])
		}
		return
	}

	if call, ok := outer.(*hclsyntax.FunctionCallExpr); ok && call.Name == "try" {
		t.passedTry = true
		if slices.ContainsFunc(n, func(l level) bool { return l.key != "" }) {
			// In try({ a = helm_release.web, b = 1 }, null), b becomes unknown, too.
			t.checkUseAfterTry(s, outer)
		}
	}

	// The outer expression selects from the value, passes it on, or only counts it. Anything else, such as
	// jsonencode, can depend on all attributes.
	if steps := selection(outer, inner); steps != nil {
		t.followSteps(s, stack[1:], steps, n)
	} else if around, ok := passedOn(outer, inner, n); ok {
		t.followExpression(s, stack[1:], around)
	} else if ignoresAttributes(outer, n) {
		t.checkUseAfterTry(s, inner)
	} else {
		t.refuse(inner.Range(), "%s", t.reason)
	}
}

// followSteps examines the steps with which the first expression of a stack selects from a value that
// contains the object.
func (t trace) followSteps(s site, stack exprStack, steps path, n nesting) {
	around, inside, reached := n.afterSteps(steps)
	switch {
	case !reached:
		// The steps select something else, such as another output of the module.
	case len(inside) == 0:
		// The result is the object, or a collection that still contains it.
		t.followExpression(s, stack, around)
	case inside.name(0) == "":
		// The name of the attribute is computed, as in local.release[var.field].
		t.refuse(stack[0].Range(), "%s", t.reason)
	case !t.keepsAttribute(s, inside.name(0)):
		t.refuse(stack[0].Range(), "This expression reads %s, which would be missing or mean something else. "+
			"Pass on only the attributes that you need, each by its name.", inside.name(0))
	default:
		t.checkUseAfterTry(s, stack[0])
	}
}

// checkUseAfterTry examines an expression that computes something from the value, such as local.release != null in a
// count. If the value has passed a try, the result is unknown in the plan of the takeover.
func (t trace) checkUseAfterTry(s site, e hclsyntax.Expression) {
	const unknown = "This expression reads a result of try, which is unknown in the plan of the takeover."
	switch {
	case !t.passedTry:
		// The value is as known as before.
	case s.Type == "output" && len(s.module.callers)+len(s.module.jsonCalls) == 0:
		// No module in the directory reads this output.
		t.note(e.Range(), "%s %s", unknown, checkReaders)
	default:
		t.refuse(e.Range(), "%s That could replace resources. Inside try, name the attribute that you need.", unknown)
	}
}

// followArgument continues with the readers of an argument whose value contains the object.
func (t trace) followArgument(s site, n nesting) {
	name := s.argument.Name
	again := slices.Contains(t.visited, s.argument)
	t.visited = append(t.visited, s.argument)

	crossesModules := name != "depends_on" && (s.Type == "output" || s.Type == "module")
	if t.leavesModule != nil && crossesModules {
		t.leavesModule(s)
		// From here on, this copy of the trace follows the object through other modules, whose exits do not count.
		t.leavesModule = nil
	}

	switch {
	case name == "depends_on" && s.Type != "locals":
		// depends_on reads no value. But in a locals block, that is only the name of a local value.
	case again:
		// The code leads in a circle. This comes before the cases that would follow it forever.
		t.refuse(s.argument.NameRange, "%s", t.reason)
	case s.Type == "locals":
		t.followReaders(s.module, "local", name, n)
	case s.Type == "output" && name == "value":
		for _, at := range s.module.jsonCalls {
			t.refuse(at, "A JSON file calls its module, and may read attributes that a component lacks. Output only the ones that it needs.")
		}
		for _, call := range s.module.callers {
			// The caller finds the value at module.CALL.OUTPUT, or at module.CALL[INDEX].OUTPUT with count or for_each.
			inCall := slices.Concat(instancesOf(call), n.within(level{key: s.label()}))
			t.followReaders(call.module, "module", call.label(), inCall)
		}
	case s.Type == "module" && name != "for_each":
		t.followIntoModule(s, n)
	default:
		// For example, a resource gets the object, or for_each does, whose each.value is not followed.
		t.refuse(s.argument.NameRange, "%s", t.reason)
	}
}

// followIntoModule continues in the module to which a call passes the object.
func (t trace) followIntoModule(s site, n nesting) {
	called := s.module.called[s.Block]
	if called == nil {
		t.refuse(s.argument.NameRange, "The module %s is not in this directory, and may read attributes that a component lacks. "+
			"Pass only the ones that it needs.", s.label())
		return
	}

	for _, variable := range called.blocks("variable", s.argument.Name) {
		if e := argument(variable.Body, "type"); e != nil {
			t.checkType(site{block: variable}, e, n)
		}
	}
	t.followReaders(called, "var", s.argument.Name, n)
}

// checkType treats the attributes that the type of a variable names as if the module read them. For example,
// object({ chart = string }) requires the attribute chart, which a component lacks.
func (t trace) checkType(variable site, e hclsyntax.Expression, n nesting) {
	constructor, ok := e.(*hclsyntax.FunctionCallExpr)
	if !ok || len(constructor.Args) == 0 {
		return // A type such as any names no attributes.
	}

	object, isObject := constructor.Args[0].(*hclsyntax.ObjectConsExpr)
	switch {
	case constructor.Name == "optional":
		// This comes first, because it only wraps the type of an attribute.
		t.checkType(variable, constructor.Args[0], n)
	case isObject:
		for _, item := range object.Items {
			key := path{{name: keyOf(item)}}
			if len(n) == 0 {
				// This is the type of the traced object itself.
				t.followSteps(variable, exprStack{item.KeyExpr}, key, n)
			} else if around, _, reached := n.afterSteps(key); reached {
				// This attribute of a surrounding object contains the traced one.
				t.checkType(variable, item.ValueExpr, around)
			}
		}
	case len(n) > 0 && (constructor.Name == "list" || constructor.Name == "map"):
		// This is a collection around the object, so continue with the type of its elements.
		t.checkType(variable, constructor.Args[0], n[1:])
	default:
		// Other types are not followed. A set, for example, compares its elements by all their attributes.
		t.refuse(e.Range(), "%s", t.reason)
	}
}

// followReaders examines all readers of a value that contains the object. For var.release, root is "var"
// and name "release".
func (t trace) followReaders(m *module, root, name string, n nesting) {
	for _, raw := range m.json {
		if at, found := raw.find(root + "." + name); found {
			t.refuse(at, "A JSON file refers to it, and such files are not converted.")
		}
	}

	for _, s := range m.sites() {
		for _, p := range pathsFrom(s.argument.Expr, root) {
			// The root is like an object with the key name. So a path to another name does not reach the value.
			t.followSteps(s, exprStackOf(s.argument.Expr, p), p[1:], n.within(level{key: name}))
		}
	}
}

// selection returns the steps with which an expression selects from the one inside it, or nil. For example, that
// is .name in one(helm_release.web).name.
func selection(outer, inner hclsyntax.Expression) path {
	switch e := outer.(type) {
	case *hclsyntax.RelativeTraversalExpr:
		return stepsOf(e.Traversal)
	case *hclsyntax.IndexExpr:
		// Otherwise, the inner expression is the index.
		if e.Collection == inner {
			return path{{kind: indexStep}}
		}
	case *hclsyntax.SplatExpr:
		if each := pathOf(e.Each); each != nil {
			return append(path{{kind: splatStep}}, each...)
		}
	}
	return nil
}

// passedOn reports whether the outer expression only passes on the value of the inner one, perhaps in a collection.
// If so, it returns the collections around the object in the result. n has those in the inner value.
func passedOn(outer, inner hclsyntax.Expression, n nesting) (nesting, bool) {
	switch e := outer.(type) {
	case *hclsyntax.ParenthesesExpr, *hclsyntax.TemplateWrapExpr, *hclsyntax.ConditionalExpr:
		return n, true
	case *hclsyntax.TupleConsExpr:
		return n.within(anyElement), true
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			if item.ValueExpr == inner {
				return n.within(level{key: keyOf(item)}), true
			}
		}
	case *hclsyntax.ForExpr:
		// Without a key, the result is a list. Grouping with "..." adds a further level, which is not followed.
		return n.within(level{list: e.KeyExpr == nil}), e.ValExpr == inner && !e.Group
	case *hclsyntax.FunctionCallExpr:
		switch {
		case e.ExpandFinal:
			// With f(list...), the arguments are the elements of the list. That is not followed for any function.
		case e.Name == "try":
			return n, true
		case e.Name == "one" && len(n) > 0:
			return n[1:], true // It takes the only element out of a list.
		case e.Name == "values" && len(n) > 0:
			return n[1:].within(anyElement), true // It turns a map into a list.
		}
	}
	return nil, false
}

// ignoresAttributes reports whether an expression only counts the collection around the object, or compares with null.
func ignoresAttributes(outer hclsyntax.Expression, n nesting) bool {
	switch e := outer.(type) {
	case *hclsyntax.FunctionCallExpr:
		// Without a collection around it, or with "...", these functions could get the object, and see its attributes.
		return (e.Name == "length" || e.Name == "keys") && len(n) > 0 && !e.ExpandFinal
	case *hclsyntax.BinaryOpExpr:
		return isNull(e.LHS) || isNull(e.RHS)
	}
	return false
}
