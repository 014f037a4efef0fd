package restore

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/prune"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// interruptedRollback is how long a rollback may take after an interruption. Nothing renews the
// Lease then, but it lasts a little longer.
const interruptedRollback = 10 * time.Second

// outlive returns a context for a rollback. It lasts a little longer than ctx, unless another run
// has taken over the component.
func outlive(ctx context.Context) (context.Context, context.CancelFunc) {
	outliving, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		if errors.Is(context.Cause(ctx), fault.ErrLostLease) {
			cancel(fault.ErrLostLease)
			return
		}
		time.AfterFunc(interruptedRollback, func() { cancel(context.Cause(ctx)) })
	})
	return outliving, func() {
		stop()
		cancel(nil)
	}
}

// cancelledWait is how long a rollback waits after Ctrl-C: once for pods and added objects to go, and once for stuck pods.
// GitHub Actions sends its second signal after 7.5 seconds, and Terraform then prints no error.
const cancelledWait = 2500 * time.Millisecond

// isCancelled reports whether somebody has stopped the run. No second signal follows the limit of a timeouts block.
func isCancelled(run context.Context) bool { return run.Err() != nil && !fault.IsOutOfTime(run) }

// waitLimitAfter lets some waits share [cancelledWait] once a run is cancelled. isOver reports whether they have used it up.
func waitLimitAfter(run context.Context) (_ prune.WaitLimit, isOver func() bool) {
	over, end := context.WithCancel(context.WithoutCancel(run))
	countDown := sync.OnceFunc(func() {
		if isCancelled(run) {
			time.AfterFunc(cancelledWait, end)
		}
	})
	return func(ctx context.Context) (context.Context, context.CancelFunc) {
		limited, cancel := context.WithCancel(ctx)
		forgetRun := context.AfterFunc(run, countDown)
		forgetEnd := context.AfterFunc(over, cancel)
		return limited, func() {
			forgetRun()
			forgetEnd()
			cancel()
		}
	}, func() bool { return over.Err() != nil }
}
