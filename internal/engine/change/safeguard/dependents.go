package safeguard

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// WithoutOperator are the custom resources of one kind that outlive the workloads of the component.
type WithoutOperator struct {
	Kind  schema.GroupKind
	Names []string
	// Refused means that they block the deletion, because their kind is in additional_managed_types.
	Refused bool
}

// withoutOperator returns the instances that may lose their operator, as far as they can be listed.
func (g Safeguard) withoutOperator(
	ctx context.Context, removals leave.Fates, changes []*decide.Change,
) []WithoutOperator {
	roots := g.abandonedCRDs(removals, changes)
	if len(roots) == 0 && len(g.managedTypes) == 0 {
		return nil
	}

	// An instance that another component of the run deletes needs no warning. That is only planned, so what follows
	// from it must not get into the map that the real checks share.
	g.deletedByPeers = g.deletedByOthers()
	g.following = &session.Map[types.UID, bool]{}
	results, _ := g.survey(ctx, roots, g.managedTypes)
	return g.remainingInstances(results)
}

// remainingInstances returns the instances that nothing deletes, once for each kind.
func (g Safeguard) remainingInstances(results []scanResult) (all []WithoutOperator) {
	for _, scan := range results {
		// The instances that would block the deletion of their type are those that nothing deletes.
		remaining := scan.byOutcome[blocks]
		if !scan.isManagedType() {
			// Terminating instances need the operator, too. A deletion waits for those of an additional managed
			// type, but not for those of any other CRD that stays.
			remaining = append(remaining, scan.byOutcome[awaited]...)
		}
		if len(remaining) == 0 {
			continue
		}

		// A kind from additional_managed_types can have two results: its own, and that of its CRD. Report it once.
		kind := remaining[0].id.GroupKind()
		if scan.isManagedType() || !component.MatchesAny(g.managedTypes, kind) {
			all = append(all, WithoutOperator{
				Kind:    kind,
				Names:   scan.names(remaining),
				Refused: scan.isManagedType(),
			})
		}
	}
	return all
}

// abandonedCRDs returns the CRDs that stay while a workload is deleted, which may be their operator. CRDs that
// also stay in the component count only if it keeps no workload.
func (g Safeguard) abandonedCRDs(removals leave.Fates, changes []*decide.Change) (roots []cascadeRoot) {
	// The group apps has Deployments, StatefulSets and DaemonSets. A Job is no operator.
	isWorkload := func(id object.ID) bool { return id.Group == object.StatefulSetKind.Group }
	deletesWorkload := slices.ContainsFunc(removals, func(r *leave.Fate) bool {
		return isWorkload(r.Item.ID) && !g.StaysInCluster(r)
	})
	if !deletesWorkload {
		return nil
	}

	// Collect all objects that stay, and pick the CRDs at the end. A removed patch does not count, because
	// the component has only changed some fields of somebody else's CRD.
	for _, removal := range removals {
		if removal.Stays() && !removal.Item.IsPatch {
			roots = append(roots, cascadeRoot{id: removal.Item.ID, stays: true})
		}
	}
	keepsWorkload := slices.ContainsFunc(changes, func(c *decide.Change) bool { return isWorkload(c.ID) })
	if !keepsWorkload {
		for _, change := range changes {
			roots = append(roots, cascadeRoot{id: change.ID, stays: true})
		}
	}
	return slices.DeleteFunc(roots, func(root cascadeRoot) bool { return !root.is(crd.Kind) })
}

// deletedByOthers returns the objects that the other components of the run delete, as far as they are planned.
func (g Safeguard) deletedByOthers() sets.Set[object.ID] {
	all := sets.New[object.ID]()
	for operation, changing := range g.peers.Changing.All() {
		for id, deleted := range changing {
			if deleted && operation.Owner != g.owner.ID {
				all.Insert(id)
			}
		}
	}
	return all
}
