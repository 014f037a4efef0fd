package apply

import (
	"context"
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// awaitStopped waits until the pods of stopped workloads are gone. Their status does not tell, because
// it leaves out pods that are terminating.
func (r *rollout) awaitStopped(ctx context.Context, step schedule.Step) error {
	var unready []*wait.Target
	for _, change := range step.Changes {
		// With wait = "Applied", for example, the pods may end after the apply.
		if !decide.NeedsWait(r.component, change) {
			continue
		}

		t, err := r.waiter.AwaitNoPods(ctx, change)
		if errors.Is(err, wait.ErrNotReady) {
			// The wait goes on, so that the error names all workloads that still have pods.
			unready = append(unready, t)
		} else if err != nil {
			return fault.OrInterrupted(ctx, err)
		}
	}

	if len(unready) == 0 {
		return nil
	}
	return r.explainWaitError(ctx, step.Wave, unready, wait.ErrNotReady)
}
