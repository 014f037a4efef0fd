package check

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

// DisownCRDs tells the other components of the run which CRDs this one orphans. Another component may begin to use
// such a CRD without adopting it, as when an operator moves its CRDs into a chart of their own. The CRD then has no
// owner. It gets a notice, and its removal names that component as the reason why it stays.
func DisownCRDs(tracker *moves.Tracker, owner component.Owner, removals leave.Fates) (notices []notice.Notice) {
	for _, removal := range removals {
		item := removal.Item
		isOwnCRD := item.ID.GroupKind() == crd.Kind && !item.OwnedByOthers && !item.IsPatch
		if !isOwnCRD || !removal.Stays() {
			continue
		}

		at := moves.ObjectOf(owner, item.ID)
		tracker.Release(at, owner.ID)
		if _, sharer, ok := tracker.Ownerless(at); ok {
			sharerName := moves.ComponentOf(sharer)
			removal.Keep(leave.Shared, sharerName)
			notices = append(notices, notice.Ownerless(item.ID, moves.ComponentOf(owner.ID), sharerName)...)
		}
	}
	return notices
}

// ownerlessCRDs names the CRDs that one component orphans and another only shares. Terraform plans the two in
// any order, so the later plan warns.
func ownerlessCRDs(_ context.Context, f *findings) []notice.Notice {
	owner := f.request.Preview.Baseline.Owner
	// This component may be the one that orphans the CRD.
	notices := DisownCRDs(f.checker.Peers.Moves, owner, f.existingRemovals)

	// Or it begins to share a CRD whose owner was planned earlier.
	for _, change := range f.changeSet.Changes {
		beginsToShare := change.SharedWith() != "" && change.Recorded == nil
		if !beginsToShare {
			continue
		}

		if former, _, ok := f.checker.Peers.Moves.Ownerless(moves.ObjectOf(owner, change.ID)); ok {
			formerName := moves.ComponentOf(former)
			notices = append(notices, notice.Ownerless(change.ID, formerName, moves.ComponentOf(owner.ID))...)
		}
	}
	return notices
}
