package prune

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// undoPatch removes the patch of the component from an object of somebody else.
func (r *Remover) undoPatch(ctx context.Context, removal *leave.Fate) error {
	untilDeadline, cancel := context.WithDeadline(ctx, r.deadline)
	defer cancel()

	// Each attempt reads the object again, so a conflict with another writer is worth repeating.
	_, err := cluster.Eventually(untilDeadline, func() (*unstructured.Unstructured, error) {
		prepared, live, err := send.PrepareRemoval(ctx, r.Access, r.Owner, removal)
		// live is nil if the object is gone or terminating, so that there is nothing to undo.
		if err != nil || live == nil {
			return nil, err
		}
		return prepared.Send(ctx)
	}, cluster.Conflict, cluster.Webhook, cluster.Transient)

	id := removal.Item.ID
	switch reason := cluster.ReasonOf(err); {
	case cluster.IsUnnamedLoss(err) && removal.Action == leave.Unpatch:
		// The request was not sent, because restoring the former values would destroy data whose loss the
		// plan has not announced. For example, a StatefulSet with whenScaled: Delete had fewer replicas. The second
		// call leaves the patched values, and only removes our field manager.
		r.KeptData.Add(removal.Item.Key +
			"   keeps the patched values, because restoring the previous ones would delete data")
		removal.Keep(leave.KeptPatch, "")
		return r.undoPatch(ctx, removal)
	case err == nil, reason == cluster.NotFound, reason == cluster.NamespaceMissing, reason == cluster.NotServed:
		// The patch is undone, or its object is gone, alone or with its Namespace or CRD.
		r.onGone(removal)
		return nil
	case reason == cluster.Unreachable, reason == cluster.Unauthorized:
		// The problem is not this object, so the advice below would mislead.
		return r.Access.ConnectionError(err)
	default:
		return &fault.ObjectError{
			ID:    id,
			Title: "Patch cannot be reverted",
			Err:   &fault.ServerError{Text: r.Access.ServerText(id, err), Cause: err},
			Advice: "To leave the patched values in the object, first apply the patch with the annotation " +
				r.Access.Options.AnnotationPrefix + "/delete-policy: orphan.",
		}
	}
}
