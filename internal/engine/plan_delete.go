package engine

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/safeguard"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/refresh"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/trial"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// PlanDelete plans the deletion of a component. The warnings name the objects that are deleted with
// their data, and those that remain in the cluster. If the cluster does not answer, it goes by prior state.
//
// The returned plan lists the announced losses of data. The deletion destroys no other data. The plan only
// fails if the user has to decide about an adopted custom resource with PVCs.
func (e *Engine) PlanDelete(
	ctx context.Context, id component.Identity, prior record.Prior,
) (planned *DeletionPlan, warnings []fault.Warning, _ error) {
	owner := component.OwnerWithID(prior.Private.Owner)
	planned = &DeletionPlan{MovesTo: map[string]string{}, Policy: prior.DeletePolicy}
	// The plans of the run's other components must not count on these objects.
	check.AnnounceDestroy(e.peers, id, prior)
	// This component takes over no objects, so no other plan has to wait for it.
	e.peers.Moves.EndPlan(owner.ID)

	if prior.Private.OwnedByOtherInstance {
		// For example, create_before_destroy has deposed this instance, and its successor has the objects.
		return planned, []fault.Warning{{
			Title: "Component " + id.String() + " will not be deleted",
			Lines: []string{" Another instance of the resource has taken over the component. " +
				"Terraform only removes this instance from the state. " + fault.ImportUnmanagedAdvice(id.String())},
		}}, nil
	}

	// The inventory comes from private state, so that the plan also works without the cluster.
	rec := record.FromPrivate(id, owner, prior)
	// The state can have a newer delete_policy than the inventory. It counts if it keeps objects in the cluster.
	record.InheritOrphanPolicy(rec.Inventory, planned.Policy)
	byPolicy := leave.InDestroy(rec.Inventory)
	// This warns of the components that were planned earlier, without knowing of the deletion.
	warnings = trial.AnnounceRemovals(ctx, e.peers, id, byPolicy)

	// An object that another component of this run takes over must stay. Only its plan can tell.
	e.peers.Moves.AwaitPlans(ctx)
	planned.MovesTo = e.findMovedObjects(owner, byPolicy)

	// Terraform plans the deletion of a removed block before it refreshes it, so the state can lack a
	// recent PVC. Such a loss is "late". If this is the repeated plan of an apply, the user has not
	// seen it, and the deletion keeps that data.
	in := leave.Input{
		Occasion: leave.DestroyPlan,
		Leaving:  rec.Inventory,
		Baseline: record.Baseline{Prior: &prior},
		MovesTo:  planned.MovesTo,
	}
	lossesInState := leave.Decide(in).Losses().NamedLosses()
	prior.Private.DataOwners = refresh.PresentData(ctx, e.access, id, prior)
	removals := e.decideDestroy(ctx, id, in)

	if err := check.RefuseRunningResources(ctx, e.access, owner, removals, leave.DestroyPlan); err != nil {
		return nil, nil, err
	}

	losses := removals.Losses()
	planned.NamedLosses = losses.NamedLosses()
	planned.Late = slices.DeleteFunc(losses.NamedLosses(), lossesInState.Has)
	for _, password := range removals.For(leave.Password) {
		planned.Passwords = append(planned.Passwords, password.Item.Key)
	}

	// These two searches share a round trip. The safeguard below may use the whole limit of requests, so it runs alone.
	var dependents []fault.Warning
	var search parallel.WaitGroup
	search.Go(func() { dependents = e.Dependents(ctx, id, prior.Dependencies) })
	leftEarlier := notice.LeftEarlier(ctx, e.access, owner, rec)
	search.Wait()

	warnings = slices.Concat(
		warnings,
		dependents,
		// An orphaned CRD loses its owner. This names those that another component of the run only shares.
		notice.Warnings(id.String(), check.DisownCRDs(e.peers.Moves, owner, removals)),
	)

	// A Namespace or a CRD takes along objects that are not in the inventory. The safeguard asks the cluster for them,
	// and their data has to be announced, too. cluster.Approve tells it which losses are announced already.
	comp := component.Component{
		Namespace: id.Namespace,
		Name:      id.Name,
		Handling:  component.Handling{SkipSafeguards: prior.SkipSafeguards},
	}
	guard := safeguard.NewDeletionSafeguard(e.access, e.peers, owner, comp, rec)
	impact := guard.PreviewDeletion(cluster.Approve(ctx, planned.NamedLosses), removals)
	planned.NamedLosses = append(planned.NamedLosses, impact.NamedLosses()...)

	prefix := e.access.Options.AnnotationPrefix
	notices := slices.Concat(
		notice.Deletion(id.String(), prefix, removals, losses, impact, &prior),
		notice.Outliving(leftEarlier, planned.NamedLosses),
	)
	warnings = append(notice.Warnings(id.String(), notice.WithSelector(notices, e.access.OwnerLabels(), owner)), warnings...)
	if warning, ok := safeguard.OrphansBlockDestroyWarning(id.String(), prefix, removals); ok {
		warnings = append(warnings, warning)
	}
	return planned, warnings, nil
}

// decideDestroy returns the fates for the plan of a destroy. It reads the record only if a password may have to stay.
func (e *Engine) decideDestroy(ctx context.Context, id component.Identity, in leave.Input) leave.Fates {
	fates := leave.Decide(in)
	if len(fates.For(leave.Password)) == 0 || e.access.Cluster == nil {
		return fates
	}

	ctx, cancel := context.WithTimeout(ctx, e.access.ReadTimeout)
	defer cancel()
	found, _ := record.Find(ctx, e.access, id) // Without the record, any Secret may have a generated value.
	in.Live.HasNoPasswords = !e.mayHavePasswords(ctx, in.Baseline.Prior, found)
	return leave.Decide(in)
}

// findMovedObjects returns the other components of the run that take over objects which a destroy would delete, by the
// key of the object.
func (e *Engine) findMovedObjects(owner component.Owner, removals leave.Fates) map[string]string {
	movesTo := map[string]string{}
	for _, removal := range removals {
		if removal.Stays() {
			continue
		}
		// Lose also tells the plans that follow that the object is deleted, unless it has a new owner.
		object := moves.ObjectOf(owner, removal.Item.ID)
		if newOwner := e.peers.Moves.Lose(object, moves.Loss{Owner: owner.ID, Destroyed: true}); newOwner != "" {
			movesTo[removal.Item.Key] = moves.ComponentOf(newOwner)
		}
	}
	return movesTo
}
