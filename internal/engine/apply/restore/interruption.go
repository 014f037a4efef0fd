package restore

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/prune"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// interruptedRollbackTimeout is how long a rollback may take after an interruption. Nothing renews the
// Lease then, but it lasts a little longer.
const interruptedRollbackTimeout = 10 * time.Second

// outlive returns a context for a rollback. It ends [interruptedRollbackTimeout] after ctx, so that a rollback can
// follow Ctrl-C. It ends at once if another run has taken over the component.
func outlive(ctx context.Context) (context.Context, context.CancelFunc) {
	outliving, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		if errors.Is(context.Cause(ctx), fault.ErrLostLease) {
			cancel(fault.ErrLostLease)
			return
		}
		time.AfterFunc(interruptedRollbackTimeout, func() { cancel(context.Cause(ctx)) })
	})

	return outliving, func() {
		stop()
		cancel(nil)
	}
}

// cancelledWait is how long a rollback waits after Ctrl-C: once for the deletion of pods and added objects, and once
// for stuck pods. GitHub Actions sends its second signal after 7.5 seconds, and Terraform then prints no error.
const cancelledWait = 2500 * time.Millisecond

// isCancelled reports whether somebody has stopped the run. The limit of a timeouts block does not count, because
// no second signal follows it.
func isCancelled(run context.Context) bool { return run.Err() != nil && !fault.IsOutOfTime(run) }

// waitLimitAfter lets some waits share [cancelledWait] once a run is cancelled. That time begins when the first of
// them meets the cancellation. isOver reports whether they have used it up.
func waitLimitAfter(run context.Context) (_ prune.WaitLimit, isOver func() bool) {
	over, end := context.WithCancel(context.WithoutCancel(run))
	countDown := sync.OnceFunc(func() {
		if isCancelled(run) {
			time.AfterFunc(cancelledWait, end)
		}
	})

	limit := func(ctx context.Context) (context.Context, context.CancelFunc) {
		limited, cancel := context.WithCancel(ctx)
		forgetRun := context.AfterFunc(run, countDown)
		forgetEnd := context.AfterFunc(over, cancel)
		return limited, func() {
			forgetRun()
			forgetEnd()
			cancel()
		}
	}
	return limit, func() bool { return over.Err() != nil }
}
