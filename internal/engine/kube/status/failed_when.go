package status

import (
	"cmp"

	"github.com/google/cel-go/common/types"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// failedByUser returns the result for an object that meets the user's condition for failure (annotation
// failed-when). A status about a former spec does not count, or a correction would fail at once. Neither
// does an expression that cannot be evaluated.
func failedByUser(obj *unstructured.Unstructured, hints Hints, readiness Result) (Result, bool) {
	text := cmp.Or(hints.FailedWhen, hints.Provider.FailedWhen)
	if text == "" || isOutdated(obj) {
		return Result{}, false
	}

	condition, err := conditionOf(text)
	if err != nil {
		return Result{}, false
	}

	value, _, err := condition.program.Eval(map[string]any{"object": obj.Object, "ready": readiness.State == Ready})
	if err != nil || value != types.True {
		return Result{}, false
	}
	return Result{Failed, withOperatorMessage(obj, "the condition for failure is met ("+text+")")}, true
}

// isOutdated reports whether the status of an object, or its conditions, say that they describe a former spec.
func isOutdated(obj *unstructured.Unstructured) bool {
	seen, found, _ := unstructured.NestedInt64(withNumericGeneration(obj).Object, "status", "observedGeneration")
	statusIsBehind := found && seen < obj.GetGeneration()
	return statusIsBehind || byGeneration(obj).rule != ""
}
