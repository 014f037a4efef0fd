// Package operate works on a component between its applies: it waits for it, tests it, restarts it and
// reads its Secrets. It needs only the record, so the component can belong to another Terraform state.
//
// An action has no source to render, so the record keeps the test hooks.
package operate

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Operator works on one component.
type Operator struct {
	// Access is the user that writes objects.
	Access *session.Access
	Record *record.Record
	// Timeout limits the operation.
	Timeout time.Duration
	// Say receives a line for each step.
	Say func(line string)
}

// Await waits until a running apply has ended, and all objects are ready.
func (o Operator) Await(ctx context.Context) error {
	asProvider := o.Access.AsProvider()
	started := o.Access.Now()
	// The narrator turns each snapshot of the rollout into lines about what has changed since the previous one.
	var narrator follow.Narrator
	last, err := follow.Watch(ctx, asProvider, o.Record, o.Timeout, follow.Observer{
		Changed: func(now *follow.Snapshot) {
			for _, line := range narrator.Lines(now) {
				o.Say(line)
			}
		},
		Logged: func(line follow.LogLine) { o.Say(line.String()) },
	})
	if ctx.Err() != nil {
		return interruptedError("The rollout continues in the cluster.")
	}
	if err != nil {
		return err
	}

	// last.Err is nil if the component is ready.
	return withLogAdvice(last.Err(ctx, asProvider.Now().Sub(started)), last.HidesLogs())
}

// skippedWarning returns a warning if the component is suspended or stopped, and nil otherwise. outcome says what the
// action leaves out. It is no error, because the apply that stops the component may itself trigger the action, and
// would then fail.
func (o Operator) skippedWarning(outcome string) []fault.Warning {
	if reason := o.Record.Reason; reason == record.StatusSuspended || reason == component.StatusStopped {
		return []fault.Warning{{
			Title: "Component " + o.Record.Identity(o.Access).String() + " is " + strings.ToLower(reason),
			Lines: []string{" " + outcome},
		}}
	}
	return nil
}

// hiddenLogsAdvice says why there are no logs.
const hiddenLogsAdvice = "Logs are hidden, because this run does not know the secret inputs or lookups of the component. " +
	"To show them anyway, set show_logs = true."

// withLogAdvice adds a remark about hidden logs to an error about objects that are not ready.
func withLogAdvice(err error, hidden bool) error {
	if notReady, ok := errors.AsType[*fault.NotReadyError](err); ok && hidden {
		notReady.Lines = append(notReady.Lines, "", " "+hiddenLogsAdvice)
	}
	return err
}

func interruptedError(result string) error {
	return fault.ComponentErrorf("The operation was interrupted", "The run was cancelled. %s", result)
}
