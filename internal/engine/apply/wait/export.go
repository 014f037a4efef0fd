package wait

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

// Export waits until an exported field exists, and returns its value. At the deadline, or when the
// context ends, it returns [ErrNotReady].
func (w *Waiter) Export(
	ctx context.Context, name string, export component.Export, change *decide.Change,
) (string, error) {
	live, err := w.Access.Get(ctx, change.Type, change.ID)
	if err != nil {
		return "", err
	}
	// Usually, the field exists by now, and no watch is necessary.
	if live != nil {
		if value := export.ValueIn(live.Object); value != "" {
			return value, nil
		}
	}

	waitCtx, cancel := context.WithDeadline(ctx, w.Budget.Deadline())
	w.Sink.Emit(waitCtx, progress.Waiting("for the exported value %s: %s has no %s yet",
		name, export.Object, export.Field))
	// The object may belong to somebody else, so it is watched by name.
	events := observe.Watch(waitCtx, w.Access, w.Owner, []observe.Watched{
		{ID: change.ID, Version: change.Type.GVK.Version, LacksOwnerLabel: true},
	})
	defer observe.Drain(cancel, events)

	for e := range events {
		switch {
		case e.Type == cluster.Refused:
			// The user may not list the object, or the login has expired.
			return "", w.Access.ConnectionError(fmt.Errorf("watching %s: %w", change.ID, e.Err))
		case e.Type == cluster.Changed:
			if value := export.ValueIn(e.Object.Object); value != "" {
				return value, nil
			}
		}
	}
	return "", ErrNotReady
}
