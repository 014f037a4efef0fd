package status

import (
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	"github.com/google/cel-go/common/types/traits"
	"github.com/google/cel-go/ext"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// reasonsOf evaluates an expression of operators.yaml, and joins the texts of its result. It is empty if
// there are none, or if the expression cannot be evaluated.
func reasonsOf(expression string, obj *unstructured.Unstructured) string {
	program, err := reasonsProgram(expression)
	if err != nil {
		return ""
	}

	value, _, err := program.Eval(map[string]any{
		"metadata": obj.Object["metadata"],
		"spec":     obj.Object["spec"],
		"status":   obj.Object["status"],
	})
	if err != nil {
		return ""
	}
	return strings.Join(textsIn(value), "; ")
}

// textsIn returns the texts of a value that are not empty, also from lists in lists.
func textsIn(value ref.Val) (texts []string) {
	switch v := value.(type) {
	case types.String:
		// A text such as "Ready is False: " ends in a colon if the operator has given no message.
		if text := strings.TrimRight(string(v), ": "); text != "" {
			return []string{text}
		}
	case traits.Lister:
		for items := v.Iterator(); items.HasNext() == types.True; {
			texts = append(texts, textsIn(items.Next())...)
		}
	}
	return texts
}

// reasonsPrograms holds compiled expressions by their text.
var reasonsPrograms sync.Map

// reasonsProgram compiles an expression of operators.yaml, or returns it from the cache.
func reasonsProgram(expression string) (cel.Program, error) {
	if known, ok := reasonsPrograms.Load(expression); ok {
		return known.(cel.Program), nil
	}

	env, err := reasonsEnvironment()
	if err != nil {
		return nil, err
	}
	ast, issues := env.Compile(expression)
	if issues.Err() != nil {
		return nil, issues.Err()
	}
	program, err := env.Program(ast, cel.CostLimit(conditionCost))
	if err == nil {
		reasonsPrograms.Store(expression, program)
	}
	return program, err
}

var reasonsEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.OptionalTypes(), ext.Lists(),
		cel.Variable("metadata", cel.DynType), cel.Variable("spec", cel.DynType), cel.Variable("status", cel.DynType))
})
