package check

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// tryImmutable tries to recreate an object whose update the API server has refused because of an
// immutable field. That needs the policy recreate-if-immutable, unless only volumeClaimTemplates grow.
func (t dryRunner) tryImmutable(ctx context.Context, change *decide.Change, refusal error) (send.Prediction, error) {
	by := send.AuthorOf(t.base.Found)
	var first *decide.Change
	switch {
	case !send.KeepsPods(change):
	case change.MayBeRecreated(t.access.Options.FieldManager):
		first = send.MutablePart(t.access, change)
	default:
		first = send.WithoutGrowth(t.access, change)
	}
	if first == nil && !change.MayBeRecreated(t.access.Options.FieldManager) {
		return send.Prediction{}, refusal
	}
	var updated send.Prediction
	if first != nil {
		var err error
		if updated, err = send.TryUpdate(ctx, t.access, by, first); err != nil {
			return updated, err
		}
	}
	change.Action, change.Immutable = decide.Recreate, true
	_, err := send.TryUpdate(ctx, t.access, by, change)
	return send.Prediction{Pods: updated.Pods}, err
}

// tryResizePVCs lets the API server try to enlarge the PVCs of a StatefulSet that is recreated.
func (t dryRunner) tryResizePVCs(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	if change.Action != decide.Recreate {
		return nil, nil
	}
	pvcs, err := send.ResizedPVCs(ctx, t.access, change)
	for i := 0; i < len(pvcs) && err == nil; i++ {
		err = pvcs[i].Enlarge(ctx, t.access, cluster.DryRun)
	}
	if err != nil {
		err = t.judgeRefusal(change, err)
	}
	return notice.ResizedPVCs(pvcs), err
}
