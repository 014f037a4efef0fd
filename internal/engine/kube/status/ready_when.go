package status

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/ext"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// A condition is an expression in CEL that says when an object is ready (annotation ready-when,
// waves-and-readiness.md).
//
// The expression sees the object as "object", and the result of the usual rule as "ready". If it
// reads the object and not that result, the usual rule must hold, too. So the expression "true" makes
// an object ready at once.
type condition struct {
	text    string
	program cel.Program
	// additional says that the usual rule must hold, too.
	additional bool
	// constant says that the expression reads neither the object nor the result of the usual rule.
	constant bool
}

// CheckReadyWhen returns what is wrong with an expression, and at which column.
func CheckReadyWhen(text string) error {
	_, err := conditionOf(text)
	return err
}

// ignoresStatus reports whether the user's condition does not look at the object. With "true", that turns off the wait.
func (h Hints) ignoresStatus() bool {
	if !h.HasReadyWhen() {
		return false
	}
	condition, err := conditionOf(cmp.Or(h.ReadyWhen, h.Provider.ReadyWhen))
	return err == nil && condition.constant
}

// conditionCost limits the cost of an expression. It is the limit of the API server for a single one.
const conditionCost = 1_000_000

// conditions holds compiled expressions by their text: each of them is evaluated many times.
var conditions sync.Map

// conditionOf compiles an expression of the user, or returns it from the cache.
func conditionOf(text string) (*condition, error) {
	if known, ok := conditions.Load(text); ok {
		return known.(*condition), nil
	}

	env, err := environment()
	if err != nil {
		return nil, err
	}
	ast, issues := env.Compile(text)
	if issues.Err() != nil {
		var problems []string
		for _, issue := range issues.Errors() {
			problems = append(problems, fmt.Sprintf("column %d: %s", issue.Location.Column()+1, issue.Message))
		}
		message := strings.Join(problems, "; ")
		if strings.Contains(message, "undeclared reference") {
			// A common mistake is to write status.readyReplicas without "object.".
			message += `. Fields begin with "object.", as in object.status.readyReplicas > 0`
		}
		return nil, errors.New(message)
	}

	// The type of a field such as object.status.ready is dynamic: only the evaluation tells it.
	if kind := ast.OutputType(); !kind.IsExactType(cel.BoolType) && !kind.IsExactType(cel.DynType) {
		return nil, fmt.Errorf("column 1: expected an expression of type bool, got %s", kind)
	}
	program, err := env.Program(ast, cel.CostLimit(conditionCost))
	if err != nil {
		return nil, err
	}

	reads := map[string]bool{}
	for _, reference := range ast.NativeRep().ReferenceMap() {
		reads[reference.Name] = true
	}
	compiled := &condition{
		text:       text,
		program:    program,
		additional: reads["object"] && !reads["ready"],
		constant:   !reads["object"] && !reads["ready"],
	}
	conditions.Store(text, compiled)
	return compiled, nil
}

// environment returns what expressions can use: the optional types and text functions that the
// policies of the API server have.
var environment = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.OptionalTypes(), ext.Strings(ext.StringsVersion(2)), cel.Variable("object", cel.DynType),
		cel.Variable("ready", cel.BoolType))
})

// decide returns the readiness of an object, given the result of the usual rule.
func (c *condition) decide(obj *unstructured.Unstructured, usual Result) Result {
	if c.additional && usual.State != Ready {
		return usual
	}

	value, _, err := c.program.Eval(map[string]any{"object": obj.Object, "ready": usual.State == Ready})
	// A met condition wins even over a failure. Otherwise, a failure of the usual rule ends the wait.
	switch {
	case err == nil && value == types.True:
		return Result{Ready, "the condition is met: " + c.text}
	case usual.State == Failed:
		return usual
	case err != nil:
		// For example, the expression reads a field of the status that the controller has not written yet.
		return Result{InProgress, fmt.Sprintf("the condition %s cannot be evaluated yet: %v", c.text, err)}
	default:
		return Result{InProgress, "the condition is not met yet: " + c.text}
	}
}
