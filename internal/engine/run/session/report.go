package session

import (
	"errors"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Reported returns the problems of an error as the user gets them. Objects with the same remedy share one error,
// which ends with the commands for a missing permission.
func Reported(err error) (problems []error) {
	var ofObjects []*fault.ObjectError
	for _, problem := range object.Problems(err) {
		ofObject, ok := errors.AsType[*fault.ObjectError](problem)
		_, notReady := errors.AsType[*fault.NotReadyError](problem)
		if !ok || notReady {
			problems = append(problems, problem)
			continue
		}
		copied := *ofObject
		copied.Advice = strings.TrimSpace(copied.Advice + "\n\n" + GrantAdvice(problem))
		absorb := func(earlier *fault.ObjectError) bool { return earlier.Absorb(&copied) }
		absorbed := slices.ContainsFunc(ofObjects, absorb)
		if !absorbed {
			ofObjects = append(ofObjects, &copied)
			problems = append(problems, &copied)
		}
	}
	return problems
}
