package prune

import (
	"context"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// DeleteApprovedPVCs deletes the claims that the plan has named together with a Namespace, ahead of it. The
// Namespace of the record outlives the record. After an interruption in between, nothing would remember these claims.
func (r *Remover) DeleteApprovedPVCs(ctx context.Context, namespace *record.Removal) error {
	if len(namespace.Item.NamedPVCs) == 0 || r.Guard.StaysInCluster(namespace) {
		return nil
	}
	left := loss.DataOwner{ID: namespace.Item.ID}
	if err := new(cluster.PVCLists).FindApproved(ctx, r.Access.Cluster, &left, namespace.Item.NamedPVCs); err != nil || len(left.PVCs) == 0 {
		return r.Access.ConnectionError(err)
	}
	live, err := observe.ListOwned(ctx, r.Access, r.Owner, []record.Item{namespace.Item})
	if err != nil || live[namespace.Item.ID] == nil {
		return err
	}
	if err := r.Guard.ForLastCheck().Check(ctx, []*record.Removal{namespace}); err != nil {
		return err
	}
	for _, claim := range left.AllPVCs() {
		err := r.Access.Cluster.Delete(ctx, cluster.PVCType, claim.ID.Namespace, claim.ID.Name, claim.UID)
		// A claim that the API server refuses to delete is left to its Namespace.
		if err != nil && (ctx.Err() != nil || cluster.IsOutage(err)) {
			return r.Access.ConnectionError(fmt.Errorf("deleting %s: %w", claim.ID, err))
		}
	}
	return nil
}
