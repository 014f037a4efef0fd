package apply

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// removeOwnerReferences keeps Kubernetes from deleting objects together with the owners that the prune deletes. It comes
// right before the prune, so that a controller has little time to set the references again.
//
// announce saves the record before the first write of an object that leaves the component.
func (r *runner) removeOwnerReferences(ctx context.Context, announce func(context.Context, leave.Fates) error) error {
	leaving, _ := split(r.plan.Checked.Removals, func(removal *leave.Fate) bool {
		return slices.ContainsFunc(r.plan.Checked.OutliveOwners, func(live *unstructured.Unstructured) bool {
			return object.IDOf(live) == removal.Item.ID
		})
	})
	if len(leaving) > 0 {
		if err := announce(ctx, leaving); err != nil {
			return err
		}
	}

	for _, planned := range r.plan.Checked.OutliveOwners {
		err := r.budget.RetryOutage(ctx, func() error {
			for attempt := 1; ; attempt++ {
				err := r.removeOwnersOf(ctx, planned)
				if err == nil || cluster.ReasonOf(err) != cluster.Conflict || attempt == cluster.ConflictAttempts {
					return err
				}
			}
		})
		if err != nil && !cluster.IsGone(err) {
			return r.access.ConnectionError(fmt.Errorf("removing the owner references of %s: %w", object.IDOf(planned), err))
		}
	}
	return nil
}

// removeOwnersOf removes the owner references that the plan has seen. An owner that has come since then stays.
func (r *runner) removeOwnersOf(ctx context.Context, planned *unstructured.Unstructured) error {
	served, err := r.access.Cluster.Catalog.AnyTypeFor(ctx, planned.GroupVersionKind())
	if err != nil {
		return err
	}
	live, err := r.access.Cluster.Get(ctx, served, planned.GetNamespace(), planned.GetName())
	if err != nil {
		return err
	}

	// Each removal shifts the later indexes, so the last reference comes first.
	var operations []cluster.Operation
	for i, ref := range slices.Backward(live.GetOwnerReferences()) {
		if slices.ContainsFunc(planned.GetOwnerReferences(), func(seen metav1.OwnerReference) bool { return seen.UID == ref.UID }) {
			operations = append(operations, cluster.Operation{Op: "remove", Path: fmt.Sprint("/metadata/ownerReferences/", i)})
		}
	}
	if len(operations) > 0 {
		_, err = r.access.Cluster.PatchUnchanged(ctx, served, live, operations)
	}
	return err
}
