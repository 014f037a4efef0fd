package check

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// tryImmutable tries to recreate an object whose update the API server has refused because of an immutable field.
// That needs the policy recreate-if-immutable, unless only volumeClaimTemplates grow, or the object is a PVC that
// was never bound. If it may not be recreated, the refusal is returned.
func (t dryRunner) tryImmutable(ctx context.Context, change *decide.Change, refusal error) (send.Prediction, error) {
	by := send.AuthorOf(t.base.Found)

	// A StatefulSet can be recreated without its pods, which its successor adopts. The apply first updates it as far
	// as possible. firstUpdate is that update, or nil if there is none.
	var firstUpdate *decide.Change
	switch {
	case !send.KeepsPods(change):
		// Any other object is recreated in one step.
	case change.MayBeRecreated(t.access.Options.FieldManager):
		// The policy allows any immutable change, so the update leaves out the immutable fields.
		firstUpdate = send.MutablePart(t.access, change)
	default:
		// Without the policy, only the sizes of the PVC templates may be in the way. The dry run below refuses any
		// other immutable change. WithoutGrowth returns nil if no template grows.
		firstUpdate = send.WithoutGrowth(t.access, change)
	}

	if firstUpdate == nil && !change.MayBeRecreated(t.access.Options.FieldManager) {
		return send.Prediction{}, refusal
	}

	var updated send.Prediction
	if firstUpdate != nil {
		var err error
		updated, err = send.TryUpdate(ctx, t.access, by, firstUpdate)
		if err != nil {
			return updated, err
		}
	}

	change.RecreateImmutable()
	// With this action, TryUpdate tries the recreation. Only the first update tells whether pods restart.
	_, err := send.TryUpdate(ctx, t.access, by, change)
	return send.Prediction{Pods: updated.Pods}, err
}

// tryResizePVCs lets the API server try to enlarge the PVCs of a StatefulSet that is recreated.
func (t dryRunner) tryResizePVCs(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	if change.Action() != decide.Recreate {
		return nil, nil
	}

	pvcs, err := send.ResizedPVCs(ctx, t.access, change)
	for i := 0; i < len(pvcs) && err == nil; i++ {
		err = pvcs[i].Enlarge(ctx, t.access, cluster.DryRun)
	}
	if err != nil {
		// A refusal that the run may resolve, such as a missing permission, becomes a warning.
		err = t.judgeRefusal(change, err)
	}
	return notice.ResizedPVCs(pvcs), err
}
