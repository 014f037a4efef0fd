package apply

import (
	"context"
	"errors"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// readAndDecide reads the objects that the plan could not read, and decides what happens to them.
func (r *rollout) readAndDecide(ctx context.Context, changes []*decide.Change) error {
	changes = slices.DeleteFunc(slices.Clone(changes), r.leavesUnread)

	// The read of a custom resource has to wait until its CRD or APIService serves the kind.
	if unserved, _ := split(changes, isUnserved); len(unserved) > 0 {
		if _, err := r.awaitTypes(ctx, unserved); err != nil {
			return err
		}
	}

	// A read can wait for a conversion webhook, and others can edit the applied objects meanwhile. So the ledger has
	// to read these again at the end.
	r.ledger.Waited()
	failures := parallel.Collect(ctx, r.access.Options.Workers, changes, func(change *decide.Change) error {
		return r.writer.Read(ctx, change)
	})
	if ctx.Err() != nil {
		return fault.InterruptedWithProblems(ctx, failures...)
	}
	return errors.Join(failures...)
}

// leavesUnread reports whether an object is an unchanged one of a stopped component. Its type may need the stopped pods.
func (r *rollout) leavesUnread(change *decide.Change) bool {
	return r.component.Stopped && change.NeedsNoWrite()
}
