package session

import (
	"errors"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ProblemsToReport splits a joined error into the problems that the user gets. Objects with the same title and advice share
// one error. If they lack a permission, its advice ends with the commands that grant it.
func ProblemsToReport(err error) (problems []error) {
	var ofObjects []*fault.ObjectError
	for _, problem := range object.Problems(err) {
		ofObject, ok := errors.AsType[*fault.ObjectError](problem)
		_, notReady := errors.AsType[*fault.NotReadyError](problem)
		if !ok || notReady {
			// Only errors about a single object are merged. A NotReadyError has its own report of the objects.
			problems = append(problems, problem)
			continue
		}

		// Work on a copy, so that err stays as it is.
		copied := *ofObject
		copied.Advice = strings.TrimSpace(copied.Advice + "\n\n" + GrantAdvice(problem))

		// Absorb adds the problem to an earlier error, if the advice of that one also solves it.
		absorb := func(earlier *fault.ObjectError) bool { return earlier.Absorb(&copied) }
		absorbed := slices.ContainsFunc(ofObjects, absorb)
		if !absorbed {
			ofObjects = append(ofObjects, &copied)
			problems = append(problems, &copied)
		}
	}
	return problems
}
