package prune

import (
	"context"
	"errors"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// DeleteKeepingPVCs sends the deletion of an object. If that is refused because of the PVCs of a StatefulSet, it
// detaches them, sends the deletion again, and then deletes the PVCs that the plan has named.
func (r *Remover) DeleteKeepingPVCs(
	ctx context.Context, served object.Type, live *unstructured.Unstructured, deadline time.Time, send func() error,
) error {
	refusal := send()
	// IsUnnamedLoss means that the request would have destroyed data whose loss the plan has not announced.
	if !cluster.IsUnnamedLoss(refusal) || object.IDOf(live).GroupKind() != object.StatefulSetKind {
		return refusal
	}
	return r.deleteDetached(ctx, served, live, deadline, send)
}

// deleteDetached sends the deletion of a StatefulSet without its PVCs, and then deletes those that the plan has named.
// If that deletion fails, the PVCs stay detached.
func (r *Remover) deleteDetached(
	ctx context.Context, served object.Type, live *unstructured.Unstructured, deadline time.Time, send func() error,
) error {
	id := object.IDOf(live)
	pvcs, err := detachPVCs(ctx, r.Access, served, live, deadline)
	if err != nil {
		return err
	}
	if err := send(); err != nil {
		return err
	}

	// Delete refuses each PVC whose loss the plan has not named. That one stays and is reported, as after any other
	// error.
	var kept []object.ID
	for _, pvc := range pvcs {
		err := r.Access.Cluster.Delete(ctx, cluster.PVCType, id.Namespace, pvc.ID.Name, pvc.UID)
		if err != nil && !cluster.IsGone(err) {
			kept = append(kept, pvc.ID)
		}
	}

	r.KeptData.Add(keptPVCLines(id, kept, len(pvcs))...)
	return nil
}

// keptPVCLines returns what a warning says about the PVCs that outlive a StatefulSet. detached counts those that
// Kubernetes would have deleted with it.
func keptPVCLines(set object.ID, kept []object.ID, detached int) (lines []string) {
	if len(kept) > 0 && len(kept) == detached {
		// All of them stay, so one line suffices.
		return []string{"the PVCs of " + set.String()}
	}

	for _, pvc := range kept {
		lines = append(lines, pvc.String()+"   of "+set.String())
	}
	return lines
}

// DetachPVCs detaches the PVCs of a StatefulSet, so that Kubernetes does not delete them with it.
// It ignores all other objects.
func DetachPVCs(
	ctx context.Context, s *session.Access, served object.Type, live *unstructured.Unstructured, deadline time.Time,
) error {
	if object.IDOf(live).GroupKind() != object.StatefulSetKind {
		return nil
	}
	_, err := detachPVCs(ctx, s, served, live, deadline)
	return err
}

// detachPVCs keeps Kubernetes from deleting PVCs together with a StatefulSet, and returns those PVCs. It changes
// nothing if there are none, or if the StatefulSet is gone or was replaced.
func detachPVCs(
	ctx context.Context, s *session.Access, served object.Type, set *unstructured.Unstructured, deadline time.Time,
) ([]loss.Data, error) {
	id := object.IDOf(set)
	live, err := s.Get(ctx, served, id)
	if err != nil || !record.IsSameObject(set, live) {
		return nil, err
	}

	// These are the PVCs that the deletion would destroy, by whenDeleted: Delete or by an owner reference.
	dataOwner, err := s.Cluster.DataOwner(ctx, live)
	pvcs := loss.DestroyedData(dataOwner, nil)
	if err != nil || len(pvcs) == 0 {
		return nil, err
	}

	// The order matters. As long as the controller acts on whenDeleted: Delete, it restores the owner references.
	if dataOwner.Rules.DeletesPVCs() {
		whenDeleted := []string{"spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted"}
		if err := s.Cluster.SetField(ctx, served, live, loss.Retain, whenDeleted...); err != nil {
			return nil, err
		}
	}
	if err := awaitObserved(ctx, s, served, id, deadline); err != nil {
		return nil, err
	}
	return pvcs, removeOwnerReferences(ctx, s, live)
}

// removeOwnerReferences removes the owner references to a StatefulSet from its PVCs.
func removeOwnerReferences(ctx context.Context, s *session.Access, live *unstructured.Unstructured) error {
	found, err := s.Cluster.List(ctx, cluster.PVCType, live.GetNamespace(), "")
	if err != nil {
		return err
	}

	for i := range found {
		pvc := &found[i]
		owners := pvc.GetOwnerReferences()
		otherOwners := withoutOwner(owners, live.GetUID())
		if len(otherOwners) == len(owners) {
			continue
		}

		// The StatefulSet's controller removes its reference only from the PVCs that have a pod. This one still has it.
		err := s.Cluster.SetField(ctx, cluster.PVCType, pvc, otherOwners, "metadata", "ownerReferences")
		if err != nil && !cluster.IsGone(err) {
			return err
		}
	}
	return nil
}

func withoutOwner(refs []metav1.OwnerReference, uid types.UID) []metav1.OwnerReference {
	return slices.DeleteFunc(slices.Clone(refs), func(ref metav1.OwnerReference) bool { return ref.UID == uid })
}

// awaitObserved waits until the controller of an object has seen the last change, and no longer
// acts on the previous content.
func awaitObserved(ctx context.Context, s *session.Access, served object.Type, id object.ID, deadline time.Time) error {
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()

	err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		live, err := s.Get(ctx, served, id)
		if err != nil || live == nil {
			// An error ends the wait. So does the deletion of the object, which leaves nothing to observe.
			return live == nil, err
		}
		observed, _, _ := unstructured.NestedInt64(live.Object, "status", "observedGeneration")
		return observed >= live.GetGeneration(), nil
	})
	if ctx.Err() != nil {
		return &fault.ObjectError{
			ID:     id,
			Title:  "PVCs cannot be kept",
			Err:    errors.New("its controller does not respond, and would delete the PVCs together with the StatefulSet"),
			Advice: "The StatefulSet was not deleted. Run terraform apply again when the controller manager of the cluster works.",
		}
	}
	return err
}
