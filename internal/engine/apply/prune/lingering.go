package prune

import (
	"context"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/safeguard"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// lingering are objects outside the component that are being deleted, and may need its operator for that.
type lingering = safeguard.Terminating

// awaitInstances waits for the terminating instances of others whose operator the removals may delete.
func (r *Remover) awaitInstances(ctx context.Context, removals leave.Fates) error {
	return r.awaitLingering(ctx, func() (lingering, error) {
		return r.Guard.ForLastCheck().TerminatingInstances(ctx, removals)
	})
}

// awaitInstancesAfter waits for the custom resources that the finalizers of a stage have deleted without waiting for
// them. It looks only if later stages remain, and if the stage had an object whose type the component provides.
func (r *Remover) awaitInstancesAfter(ctx context.Context, stage, remaining leave.Fates) error {
	hasManagedType := func(removal *leave.Fate) bool { return removal.Item.Managed }
	if len(remaining) == 0 || !slices.ContainsFunc(stage, hasManagedType) {
		return nil
	}
	return r.awaitInstances(ctx, remaining)
}

// awaitLingering reads objects until none remains. At the deadline, it names the remaining ones.
func (r *Remover) awaitLingering(ctx context.Context, read func() (lingering, error)) error {
	waitReported := false
	for pause := 100 * time.Millisecond; ; pause = min(2*pause, safeguard.LongestPause) {
		objects, err := read()
		if err != nil || len(objects) == 0 {
			return err
		}

		r.JustRead = nil // The component's objects have to be read again after the pause.
		timeLeft := r.deadline.Sub(r.Access.Now())
		if timeLeft <= 0 {
			return objects.Overdue(r.waited())
		}

		if !waitReported {
			waitReported = true
			r.Sink.Emit(ctx, progress.Waiting("for the deletion of %s", objects))
		}
		if err := r.pauseFor(ctx, objects, min(pause, timeLeft)); err != nil {
			return err
		}
	}
}

// pauseFor waits between two reads of objects. It names them if the run or its wait limit ends meanwhile.
func (r *Remover) pauseFor(ctx context.Context, objects lingering, pause time.Duration) error {
	limited, stop := r.WaitLimit.Limit(ctx)
	defer stop()
	select {
	case <-limited.Done():
		return fault.InterruptedWithProblems(limited, objects.Overdue(r.waited()))
	case <-time.After(pause):
		return nil
	}
}
