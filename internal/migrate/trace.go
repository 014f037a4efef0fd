package migrate

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A trace follows an object whose attributes change, through outputs, variables and local values. Terraform
// would not notice a lost attribute inside try or lookup. So every use that the trace cannot follow keeps the release.
type trace struct {
	*report
	// reason explains the refusal of such a use.
	reason string
	// survives reports whether a reader gets the same attribute as before.
	survives func(reader site, name string) bool
	// leavesModule gets the first output or module call on each way of the object. It can be nil.
	leavesModule func(exit site)
	// passed are the arguments on the way so far. Invalid code can lead in a circle.
	passed []*hclsyntax.Attribute
	// tried is true after a call of try, whose whole result is unknown if any attribute is, such as the notes in a takeover.
	tried bool
}

// follow examines what happens to the value of the first expression of a place, which contains the object.
func (t trace) follow(s site, at place, n nesting) {
	if len(at) == 1 {
		t.leave(s, n)
		return
	}
	inner := at[0]
	outer := at[1]
	loop, isLoop := outer.(*hclsyntax.ForExpr)
	if isLoop && loop.CollExpr == inner && len(n) > 0 {
		t.checkKnown(s, inner)
		for _, p := range pathsFromElement(loop) {
			t.read(s, placeOf(s.argument.Expr, p), p[1:], n[1:])
		}
		return
	}
	if call, ok := outer.(*hclsyntax.FunctionCallExpr); ok && call.Name == "try" {
		t.tried = true
		if slices.ContainsFunc(n, func(l level) bool { return l.key != "" }) {
			t.checkKnown(s, outer) // The values beside the object become unknown, too.
		}
	}
	if steps := selection(outer, inner); steps != nil {
		t.read(s, at[1:], steps, n)
	} else if around, ok := passedOn(outer, inner, n); ok {
		t.follow(s, at[1:], around)
	} else if ignoresAttributes(outer, n) {
		t.checkKnown(s, inner)
	} else {
		t.refuse(inner.Range(), "%s", t.reason)
	}
}

// read examines the steps with which the first expression of a place selects from a value that contains the object.
func (t trace) read(s site, at place, steps path, n nesting) {
	around, inside, reached := n.after(steps)
	switch {
	case !reached:
	case len(inside) == 0:
		t.follow(s, at, around)
	case inside.name(0) == "":
		t.refuse(at[0].Range(), "%s", t.reason)
	case !t.survives(s, inside.name(0)):
		t.refuse(at[0].Range(), "This expression reads %s, which would be missing or mean something else. "+
			"Pass on only the attributes that you need, each by its name.", inside.name(0))
	default:
		t.checkKnown(s, at[0])
	}
}

// checkKnown examines an expression that computes something from the value, such as local.release != null in a count.
func (t trace) checkKnown(s site, e hclsyntax.Expression) {
	const unknown = "This expression reads a result of try, which is unknown in the plan of the takeover."
	switch {
	case !t.tried:
	case s.Type == "output" && len(s.module.callers)+len(s.module.jsonCalls) == 0:
		t.note(e.Range(), "%s %s", unknown, checkReaders)
	default:
		t.refuse(e.Range(), "%s That could replace resources. Inside try, name the attribute that you need.", unknown)
	}
}

// leave continues with the readers of an argument whose value contains the object.
func (t trace) leave(s site, n nesting) {
	name := s.argument.Name
	again := slices.Contains(t.passed, s.argument)
	t.passed = append(t.passed, s.argument)
	crossesModules := name != "depends_on" && (s.Type == "output" || s.Type == "module")
	if t.leavesModule != nil && crossesModules {
		t.leavesModule(s)
		t.leavesModule = nil
	}
	switch {
	case name == "depends_on" && s.Type != "locals":
	case again:
		t.refuse(s.argument.NameRange, "%s", t.reason)
	case s.Type == "locals":
		t.search(s.module, "local", name, n)
	case s.Type == "output" && name == "value":
		for _, at := range s.module.jsonCalls {
			t.refuse(at, "A JSON file calls its module, and may read attributes that a component lacks. Output only the ones that it needs.")
		}
		for _, call := range s.module.callers {
			inCall := slices.Concat(instancesOf(call), n.in(level{key: s.label()}))
			t.search(call.module, "module", call.label(), inCall)
		}
	case s.Type == "module" && name != "for_each":
		t.enter(s, n)
	default:
		t.refuse(s.argument.NameRange, "%s", t.reason)
	}
}

// enter continues in the module to which a call passes the object.
func (t trace) enter(s site, n nesting) {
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
	t.search(called, "var", s.argument.Name, n)
}

// checkType treats the attributes that the type of a variable names as if the module read them.
func (t trace) checkType(variable site, e hclsyntax.Expression, n nesting) {
	constructor, ok := e.(*hclsyntax.FunctionCallExpr)
	if !ok || len(constructor.Args) == 0 {
		return
	}
	object, isObject := constructor.Args[0].(*hclsyntax.ObjectConsExpr)
	switch {
	case constructor.Name == "optional":
		t.checkType(variable, constructor.Args[0], n)
	case isObject:
		for _, item := range object.Items {
			key := path{{name: keyOf(item)}}
			if len(n) == 0 {
				t.read(variable, place{item.KeyExpr}, key, n)
			} else if around, _, reached := n.after(key); reached {
				t.checkType(variable, item.ValueExpr, around)
			}
		}
	case len(n) > 0 && (constructor.Name == "list" || constructor.Name == "map"):
		t.checkType(variable, constructor.Args[0], n[1:])
	default: // For example, the elements of a set are also its keys.
		t.refuse(e.Range(), "%s", t.reason)
	}
}

// search examines all readers of a value such as var.release, which contains the object.
func (t trace) search(m *module, root, name string, n nesting) {
	for _, u := range m.json {
		if at, found := u.find(root + "." + name); found {
			t.refuse(at, "A JSON file refers to it, and such files are not converted.")
		}
	}
	for _, s := range m.sites() {
		for _, p := range pathsFrom(s.argument.Expr, root) {
			t.read(s, placeOf(s.argument.Expr, p), p[1:], n.in(level{key: name}))
		}
	}
}

// selection returns the steps with which an expression selects from the one inside it, or nil.
func selection(outer, inner hclsyntax.Expression) path {
	switch e := outer.(type) {
	case *hclsyntax.RelativeTraversalExpr:
		return stepsOf(e.Traversal)
	case *hclsyntax.IndexExpr:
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

// passedOn returns the nesting in the result of an expression, if that only passes on the one inside it.
func passedOn(outer, inner hclsyntax.Expression, n nesting) (nesting, bool) {
	switch e := outer.(type) {
	case *hclsyntax.ParenthesesExpr, *hclsyntax.TemplateWrapExpr, *hclsyntax.ConditionalExpr:
		return n, true
	case *hclsyntax.TupleConsExpr:
		return n.in(anyElement), true
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			if item.ValueExpr == inner {
				return n.in(level{key: keyOf(item)}), true
			}
		}
	case *hclsyntax.ForExpr:
		return n.in(level{list: e.KeyExpr == nil}), e.ValExpr == inner && !e.Group
	case *hclsyntax.FunctionCallExpr:
		switch {
		case e.ExpandFinal:
		case e.Name == "try":
			return n, true
		case e.Name == "one" && len(n) > 0:
			return n[1:], true
		case e.Name == "values" && len(n) > 0:
			return n[1:].in(anyElement), true
		}
	}
	return nil, false
}

// ignoresAttributes reports whether an expression only counts the collection around the object, or compares with null.
func ignoresAttributes(outer hclsyntax.Expression, n nesting) bool {
	switch e := outer.(type) {
	case *hclsyntax.FunctionCallExpr:
		return (e.Name == "length" || e.Name == "keys") && len(n) > 0 && !e.ExpandFinal
	case *hclsyntax.BinaryOpExpr:
		return isNull(e.LHS) || isNull(e.RHS)
	}
	return false
}
