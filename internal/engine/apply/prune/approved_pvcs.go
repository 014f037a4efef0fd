package prune

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// DeleteApprovedPVCs deletes the PVCs that the plan has named together with a Namespace, ahead of that Namespace.
// The Namespace that holds the record is deleted after the record. After an interruption in between, nothing would
// remember these PVCs.
func (r *Remover) DeleteApprovedPVCs(ctx context.Context, namespace *leave.Fate) error {
	// NamedPVCs are those whose loss the plan has announced. They stay if the Namespace is orphaned, or moves to
	// another component.
	if len(namespace.Item.NamedPVCs) == 0 || r.Guard.StaysInCluster(namespace) {
		return nil
	}

	// FindApproved adds those of them that still exist, and are not terminating.
	remaining := loss.DataOwner{ID: namespace.Item.ID}
	err := new(cluster.PVCLists).FindApproved(ctx, r.Access.Cluster, &remaining, namespace.Item.NamedPVCs)
	if err != nil || len(remaining.PVCs) == 0 {
		return r.Access.ConnectionError(err) // It passes nil on.
	}

	// The PVCs must stay if their Namespace does: it may have left the component, or objects of others may block its
	// deletion.
	live, err := observe.ListOwned(ctx, r.Access, r.Owner, []record.Item{namespace.Item})
	if err != nil || live[namespace.Item.ID] == nil {
		return err
	}
	if err := r.Guard.ForLastCheck().Check(ctx, leave.Fates{namespace}); err != nil {
		return err
	}

	for _, pvc := range remaining.AllPVCs() {
		err := r.Access.Cluster.Delete(ctx, cluster.PVCType, pvc.ID.Namespace, pvc.ID.Name, pvc.UID)
		if endsDeletion(ctx, err) {
			return r.Access.ConnectionError(fmt.Errorf("deleting %s: %w", pvc.ID, err))
		}
	}
	return nil
}

// endsDeletion reports whether an interruption or an outage has failed the deletion of a PVC. After any other error,
// the PVC is deleted with its Namespace.
func endsDeletion(ctx context.Context, err error) bool {
	return err != nil && (ctx.Err() != nil || cluster.IsOutage(err))
}
