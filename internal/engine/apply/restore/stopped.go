package restore

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// startStopped gives back the replicas that a hook has taken for its migration. Restoring the objects does not do that.
// The backup lacks a workload that the update has not changed. A changed one keeps the fields that other tools have set
// since the backup, and the hook counts as such a tool.
func (r *Rollback) startStopped(ctx context.Context) error {
	stopped, err := r.StoppedByHooks(ctx)
	if err != nil {
		return err
	}

	for _, before := range stopped {
		if _, fixed := before.FixedReplicas(); !fixed {
			// The component does not decide about these replicas, for example because ignore_fields lists them.
			continue
		}

		o, err := r.findOrAddFormer(ctx, before)
		if err != nil {
			return err
		}
		// A recreated workload has got its former replicas with its content. One that is not restored keeps its error.
		if o.settled && !o.recreated {
			replicas, _ := object.ReplicasOf(before.Live.Object)
			o.live, o.err = r.Writer.Scale(ctx, &decide.Change{Want: o.change.Want, Live: before.Live}, replicas)
			o.settled = o.err == nil
		}
	}
	return nil
}

// findOrAddFormer returns the entry of a workload in the outcome. It adds one if the update has not changed the
// workload.
func (r *Rollback) findOrAddFormer(ctx context.Context, before *decide.Change) (*formerObject, error) {
	at := slices.IndexFunc(r.outcome.former, func(o *formerObject) bool { return o.change.ID == before.ID })
	if at >= 0 {
		return r.outcome.former[at], nil
	}

	o, err := r.newFormerObject(ctx, record.Original{Key: before.Key, Object: before.Live})
	if err != nil {
		return nil, err
	}
	o.settled = true
	r.outcome.former = append(r.outcome.former, o)
	return o, nil
}
