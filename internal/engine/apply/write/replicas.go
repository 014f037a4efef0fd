package write

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ApplyExceptReplicas is [Writer.Apply] for a workload that keeps its live replicas until [Writer.Scale]. It ignores
// the replicas only in a copy of the change, so the record does not list them as ignored. If the apply ends before
// Scale, the next refresh therefore finds them as drift.
func (w *Writer) ApplyExceptReplicas(
	ctx context.Context, change *decide.Change,
) (*unstructured.Unstructured, error) {
	want := *change.Want
	want.Ignored = append(slices.Clip(want.Ignored), object.Replicas)

	// A recreation also sends ignored fields, so the manifest itself gets the live replicas.
	running, _ := object.ReplicasOf(change.Live.Object)
	want.Object = want.Object.DeepCopy()
	jsonvalue.PutValueAt(want.Object.Object, object.Replicas, running)

	partial := *change
	partial.Want = &want
	// FindIgnored turns the paths in Ignored into the fields of the live object that the write leaves alone.
	if err := send.FindIgnored(ctx, w.Access, &partial); err != nil {
		return nil, err
	}

	written, err := w.Apply(ctx, &partial)
	change.FollowPartialWrite(&partial)
	return written, err
}

// mayHaveBeenScaled reports whether an autoscaler outside the component scales a workload that is to be updated. The
// live replicas decide whether the update sends those of the manifest. During the earlier steps, the autoscaler may
// have raised them, or a hook may have stopped the workload.
func (w *Writer) mayHaveBeenScaled(change *decide.Change) bool {
	_, fixed := change.FixedReplicas()
	isUpdate := change.Action() == decide.Update && change.Live != nil && !w.RollsBack
	return fixed && isUpdate && observe.IsScaledByController(w.Access, change.Live)
}

// Scale sets only the replicas of a workload, so it resets no edit that a hook has made since the update.
// It returns nil if the workload has these replicas already, or if others have deleted or replaced it.
func (w *Writer) Scale(
	ctx context.Context, change *decide.Change, replicas int64,
) (*unstructured.Unstructured, error) {
	// A request can succeed although its answer is lost. The next attempt then finds the replicas set, and only sent
	// tells that this call has changed them.
	sent := false
	live, err := w.Budget.Repeat(ctx, w.retryPolicy(change), func() (*unstructured.Unstructured, error) {
		live, err := w.Access.Get(ctx, change.Type, change.ID)
		if err != nil || !record.IsSameObject(change.Live, live) {
			return nil, err
		}
		if !hasOtherReplicas(live, replicas) {
			return live, nil
		}

		sent = true
		if err := w.Access.Cluster.SetField(ctx, change.Type, live, replicas, "spec", "replicas"); err != nil {
			return nil, err
		}
		return w.Access.Get(ctx, change.Type, change.ID)
	})
	if err != nil {
		return nil, w.writeError(change, err)
	}
	if !sent {
		return nil, nil
	}
	return live, nil
}

// hasOtherReplicas reports whether a workload has to be scaled. An object without spec.replicas cannot be, because
// SetField only replaces an existing field.
func hasOtherReplicas(live *unstructured.Unstructured, replicas int64) bool {
	running, set := object.ReplicasOf(live.Object)
	return set && running != replicas
}
