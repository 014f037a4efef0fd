package migrate

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/customdecode"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

// A scope estimates the values of a module from its defaults and from the arguments of one call. An estimate
// can prevent the conversion of a release, but never becomes code.
type scope struct {
	module *module
	// caller is the scope that contains call. Without it, all variables have their defaults.
	caller *scope
	call   block
}

// scopes returns the scope with the defaults, and then one for each chain of local calls.
func (m *module) scopes(seen []*module) []scope {
	if slices.Contains(seen, m) {
		return nil // Invalid modules can call each other in a circle.
	}

	all := []scope{{module: m}}
	for _, call := range m.callers {
		for _, caller := range call.module.scopes(append(seen, m)) {
			all = append(all, scope{m, &caller, call})
		}
	}
	return all
}

// showsFalse reports whether a condition is estimated to be false in the scope. An unknown one is not.
func (s scope) showsFalse(c condition) bool {
	e, diagnostics := hclsyntax.ParseExpression([]byte(c), "", hcl.InitialPos)
	return !diagnostics.HasErrors() && s.value(e, map[string]cty.Value{}).RawEquals(cty.False)
}

// value evaluates an expression. Each part that the code does not show is unknown. locals has the local
// values that were already examined.
func (s scope) value(e hclsyntax.Expression, locals map[string]cty.Value) cty.Value {
	known := map[string]cty.Value{}
	variables := map[string]cty.Value{}
	for _, used := range e.Variables() {
		known[used.RootName()] = cty.DynamicVal // A resource, for example, stays unknown.
		name := stepsOf(used).name(1)
		switch used.RootName() {
		case "var":
			variables[name] = s.variable(name)
		case "local":
			s.addLocal(name, locals)
		}
	}

	known["var"] = cty.ObjectVal(variables)
	known["local"] = cty.ObjectVal(locals)
	folder := cty.StringVal(".") // It only matters that a path is not empty.
	known["path"] = cty.ObjectVal(map[string]cty.Value{"module": folder, "root": folder, "cwd": folder})

	// A part that fails, such as a call of a function that is not estimated, is unknown.
	value, _ := e.Value(&hcl.EvalContext{Variables: known, Functions: estimatedFunctions})
	return value
}

// addLocal estimates a local value, and stores it in locals.
func (s scope) addLocal(name string, locals map[string]cty.Value) {
	if _, seen := locals[name]; seen {
		return
	}

	// It is unknown in the meantime, which ends the recursion if it refers to itself.
	locals[name] = cty.DynamicVal
	for _, b := range s.module.blocks("locals") {
		if e := argument(b.Body, name); e != nil {
			locals[name] = s.value(e, locals)
		}
	}
}

// variable estimates an input variable: the argument of the call, or else the default, or else an unknown value.
func (s scope) variable(name string) cty.Value {
	value := cty.DynamicVal
	var optional *typeexpr.Defaults // the defaults in its type, as in object({ verify = optional(bool, true) })
	for _, b := range s.module.blocks("variable", name) {
		if e := argument(b.Body, "default"); e != nil {
			value, _ = e.Value(nil)
		}
		if e := argument(b.Body, "type"); e != nil {
			_, optional, _ = typeexpr.TypeConstraintWithDefaults(e)
		}
	}
	if s.caller != nil && argument(s.call.Body, name) != nil {
		value = s.caller.value(argument(s.call.Body, name), map[string]cty.Value{})
	}

	if optional == nil {
		return value
	}
	if !value.IsKnown() && optional.Type.IsObjectType() {
		// The object has no default, or the call computes it. Assume that it omits its optional attributes, so that
		// their defaults apply.
		value = cty.EmptyObjectVal
	}
	return optional.Apply(value)
}

// estimatedFunctions are the functions with which modules give an option its default. Unlike those of
// Terraform, they choose that default in place of an unknown value.
var estimatedFunctions = map[string]function.Function{
	"merge":    stdlib.MergeFunc,
	"try":      estimated(func(args []cty.Value) cty.Value { return firstThat(cty.Value.IsWhollyKnown, args...) }),
	"coalesce": estimated(func(args []cty.Value) cty.Value { return firstThat(isSet, args...) }),
	"lookup": estimated(func(args []cty.Value) cty.Value {
		if len(args) < 2 {
			return cty.DynamicVal
		}
		// A missing key gives an unknown value, so the default in the third argument applies.
		found, _ := hcl.Index(args[0], args[1], nil)
		return firstThat(cty.Value.IsKnown, append([]cty.Value{found}, args[2:]...)...)
	}),
	"length": estimated(func(args []cty.Value) cty.Value {
		if len(args) != 1 || !isSet(args[0]) || !args[0].CanIterateElements() {
			return cty.DynamicVal
		}
		return cty.NumberIntVal(int64(args[0].LengthInt()))
	}),
}

// estimated returns a function that gets an unknown value for each argument that cannot be evaluated.
func estimated(result func([]cty.Value) cty.Value) function.Function {
	return function.New(&function.Spec{
		// With this type, HCL passes the expressions. An error in one of them thus does not fail the call.
		VarParam: &function.Parameter{Type: customdecode.ExpressionClosureType},
		Type:     function.StaticReturnType(cty.DynamicPseudoType),
		Impl: func(closures []cty.Value, _ cty.Type) (cty.Value, error) {
			args := make([]cty.Value, len(closures))
			for i, closure := range closures {
				args[i], _ = customdecode.ExpressionClosureFromVal(closure).Value()
			}
			return result(args), nil
		},
	})
}

func isSet(v cty.Value) bool { return v.IsKnown() && !v.IsNull() }

// firstThat returns the first value that fits, or else an unknown one.
func firstThat(fits func(cty.Value) bool, values ...cty.Value) cty.Value {
	if i := slices.IndexFunc(values, fits); i >= 0 {
		return values[i]
	}
	return cty.DynamicVal
}
