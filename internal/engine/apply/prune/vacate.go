package prune

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// vacate requests the deletion of an object. A database must have left its volume before a new pod gets it, so a
// workload with exclusive mounts is deleted in the foreground. It then exists as long as its pods, which also
// makes the run after an interruption wait. All other objects get the usual propagation.
func (r *Remover) vacate(
	ctx context.Context, served object.Type, live *unstructured.Unstructured, usual cluster.Propagation,
) error {
	asUsual := func() error { return r.delete(ctx, served, live, usual) }
	afterPods := func() error { return r.delete(ctx, served, live, cluster.Foreground) }

	mounts := r.mountsToVacate(live)
	if len(mounts) == 0 {
		return r.DeleteKeepingPVCs(ctx, served, live, r.deadline, asUsual)
	}
	if !loss.RulesOf(live.Object).DeletesPVCs() {
		// The PVCs outlive the workload, so a new pod may get them.
		return r.DeleteKeepingPVCs(ctx, served, live, r.deadline, afterPods)
	}

	// This is a StatefulSet with whenDeleted: Delete. That policy covers only the PVCs from its
	// volumeClaimTemplates.
	isOtherPVC := func(mount loss.Mount) bool { return !mount.IsTemplate() }
	if !slices.ContainsFunc(mounts, isOtherPVC) {
		// All its exclusive PVCs are deleted with it, so none is left for a new pod. But if the plan has not named
		// their loss, the request is not sent, and they are detached below.
		err := asUsual()
		if !cluster.IsUnnamedLoss(err) {
			return err
		}
	}

	// In the foreground, a StatefulSet would also wait for its PVCs, which the pod of a finished Job can hold forever.
	return r.deleteDetached(ctx, served, live, r.deadline, afterPods)
}

// mountsToVacate returns the mounts that the pods of a deleted workload must leave before new pods start.
func (r *Remover) mountsToVacate(live *unstructured.Unstructured) loss.Mounts {
	if r.Occasion == InDestroy {
		return nil // No new pod follows.
	}
	// A mount is exclusive if only one pod can write to it, as in a StatefulSet or with the strategy Recreate.
	return loss.ExclusiveMounts(object.IDOf(live), live.Object)
}
