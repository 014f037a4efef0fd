package apply

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// removeOwnerReferences keeps Kubernetes from deleting objects of the manifests together with the owners that the prune
// deletes. It comes right before the prune, so that a controller has little time to set them again.
func (r *runner) removeOwnerReferences(ctx context.Context) error {
	remove := []cluster.Operation{{Op: "remove", Path: "/metadata/ownerReferences"}}
	for _, change := range r.plan.Checked.OutliveOwners {
		err := r.budget.RetryOutage(ctx, func() error {
			return retry.RetryOnConflict(retry.DefaultRetry, func() error {
				live, err := r.access.Cluster.Get(ctx, change.Type, change.ID.Namespace, change.ID.Name)
				if err == nil && len(live.GetOwnerReferences()) > 0 {
					_, err = r.access.Cluster.PatchUnchanged(ctx, change.Type, live, remove)
				}
				return err
			})
		})
		if err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("removing the owner references of %s: %w", change.ID, err)
		}
	}
	return nil
}
