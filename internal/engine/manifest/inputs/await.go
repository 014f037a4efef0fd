package inputs

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// inputPause is the time between two checks for a missing input.
const inputPause = time.Second

// Await repeats a step of planning while it fails only because objects that the component reads do not exist yet,
// for up to the ready_timeout. It is for the plan that an apply makes: an operator of the same run may still
// create the objects, such as a Secret for values_from.
func Await(ctx context.Context, s *session.Access, c component.Component, step func() error) error {
	waiting, cancel := context.WithTimeout(ctx, c.ReadyTimeout)
	defer cancel()
	tick := time.NewTicker(inputPause)
	defer tick.Stop()

	var announced []string
	for {
		err := step()
		absent := absentInputs(err)
		if len(absent) == 0 {
			return err // The step has succeeded, or has a problem that waiting does not solve.
		}
		// Tell the user once, and again whenever the list changes.
		if !slices.Equal(absent, announced) {
			announced = absent
			s.Sink(c.Identity()).Emit(waiting,
				progress.Waiting("for %s, which does not exist yet", phrase.Listed(absent)))
		}

		select {
		case <-waiting.Done():
			if ctx.Err() != nil {
				return fault.InterruptedWithProblems(ctx, err) // The run has ended before the ready_timeout.
			}
			return withWaitingTime(err, c.ReadyTimeout)
		case <-tick.C:
		}
	}
}

// withWaitingTime adds to the errors of missing inputs how long the apply has waited for them.
func withWaitingTime(err error, timeout time.Duration) error {
	var problems []error
	for _, problem := range object.Problems(err) {
		if missing := new(fault.MissingInputError); errors.As(problem, &missing) {
			extended := *missing
			extended.What += fmt.Sprintf(" The apply waited %s for it (ready_timeout).", timeout)
			problem = &extended
		}
		problems = append(problems, problem)
	}
	return errors.Join(problems...)
}

// absentInputs returns the names of the inputs that do not exist yet. It returns nil if there are
// other problems, too, because waiting would not help then.
func absentInputs(err error) []string {
	var absent []string
	for _, problem := range object.Problems(err) {
		var missing *fault.MissingInputError
		// Absent is empty if the input may exist but cannot be read, for example without a permission.
		if !errors.As(problem, &missing) || missing.Absent == "" {
			return nil
		}
		absent = append(absent, missing.Absent)
	}
	return absent
}
