package check

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/patch"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// refuseLosses returns an error for each write that would destroy data which the plan does not name. The
// apply would refuse these writes, too, but only after it has changed other objects.
func refuseLosses(ctx context.Context, s *session.Access, req Request, changes []*decide.Change, named loss.Named) (problems []error) {
	for _, change := range changes {
		if change.Live == nil || !loss.IsHolder(change.ID.GroupKind()) || req.Preview.Desired.UsesUnknown[change.Key] || req.Done[change.ID] || change.KeepsContent() {
			continue
		}
		err := refuseLoss(ctx, s, req, change, named)
		if cluster.IsUnnamed(err) && change.Action == decide.Update && !req.Preview.Announces(change.Key) {
			// Only its reapply interval has passed, which no plan can announce.
			change.Action, err = decide.Keep, nil
		}
		problems = append(problems, err)
	}
	return problems
}

func refuseLoss(ctx context.Context, s *session.Access, req Request, change *decide.Change, named loss.Named) (err error) {
	live := observe.SnapshotOf(s, change.Live, change.Action == decide.Adopt)
	switch change.Action {
	case decide.Recreate:
		if loss.IsData(change.ID.GroupKind()) {
			return cluster.Refusal(live.Holder, nil, named)
		}
		return nil // A recreated StatefulSet keeps its claims.
	case decide.Patch:
		var undo *patch.Undo
		if change.Recorded != nil {
			undo = change.Recorded.Undo
		}
		if live, err = observe.PatchedSnapshotOf(change.Live, req.Preview.Baseline.Owner, undo); err != nil {
			return nil //nolint:nilerr // The check of the patch has reported it.
		}
	case decide.Update, decide.Adopt:
	default:
		return nil
	}
	after := decide.RulesAfter(live, change.Want)
	if after.DeletesSurplusClaims() {
		if live.Holder, err = s.Cluster.Holder(ctx, change.Live); err != nil {
			return s.ConnectionError(err)
		}
	}
	return cluster.Refusal(live.Holder, after, named)
}

// SpareUnnamed keeps the existing objects with data that a plan has not named, and returns their removals.
// The safeguards need to know that before the first deletion.
func SpareUnnamed(removals []*record.Removal, live observe.LiveObjects, named loss.Named) (spared []*record.Removal) {
	for _, removal := range removals {
		obj := live[removal.Item.ID]
		if obj != nil && !removal.Orphan && loss.IsData(removal.Item.ID.GroupKind()) && cluster.Refusal(loss.HolderOf(obj), nil, named) != nil {
			removal.Spare()
			spared = append(spared, removal)
		}
	}
	return spared
}
