package write

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/patch"
)

// PatchLog keeps what is needed to take back patches.
type PatchLog interface {
	// UndoOf returns nil for an object that is not patched.
	UndoOf(object.ID) *patch.Undo
	SetUndo(object.ID, *patch.Undo)
	Save(context.Context) error
}

// Patch waits until an object of somebody else exists, and sets its fields. It stores their former values
// before it writes. Without content, it takes back the previous patch. It is not safe for concurrent use.
func (w *Writer) Patch(
	ctx context.Context, change *decide.Change, content map[string]any, log PatchLog,
) (*unstructured.Unstructured, error) {
	// Each attempt reads the object again, so a conflict with another writer is worth repeating.
	retries := w.retryPolicy(change)
	retries[cluster.Conflict] = cluster.UntilDeadline
	if content != nil {
		// The owner of the object may still create it. A patch that is only taken back has nothing to wait for.
		retries[cluster.NotFound] = cluster.UntilDeadline
		retries[cluster.NamespaceMissing] = cluster.UntilDeadline
	}

	written, err := w.Budget.Repeat(ctx, retries, func() (*unstructured.Unstructured, error) {
		live, err := w.Access.Cluster.Get(ctx, change.Type, change.ID.Namespace, change.ID.Name)
		if err != nil {
			return nil, err
		}
		prepared, err := send.PreparePatch(ctx, w.Access, w.Author.Owner, live, log.UndoOf(change.ID), content)
		if err != nil {
			return nil, err
		}
		change.Live = live

		// Pending takes back both the previous patch and this one, so the record is right whether or not the write
		// arrives.
		log.SetUndo(change.ID, prepared.Pending)
		if err := log.Save(ctx); err != nil {
			// Only the text of the error is kept. Otherwise, a conflict of the record would be retried like one of
			// the object.
			return nil, &fault.ObjectError{
				ID:     change.ID,
				Origin: change.Origin,
				Title:  "Previous values cannot be stored",
				Err:    errors.New(err.Error()),
				Advice: "Run terraform apply again. The object was not changed.",
			}
		}

		written, err := prepared.Send(ctx)
		if err == nil {
			log.SetUndo(change.ID, prepared.Undo)
		}
		return written, err
	})

	if err != nil {
		return nil, w.patchError(change, content, err)
	}
	return written, nil
}

// patchError returns the error that users see about a failed patch; nil if nothing is left to do.
func (w *Writer) patchError(change *decide.Change, content map[string]any, err error) error {
	switch reason := cluster.ReasonOf(err); {
	case reason != cluster.NotFound && reason != cluster.NamespaceMissing:
		return w.writeError(change, err)
	case content == nil:
		// The object is gone, and the patch with it.
		return nil
	}
	return &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  "Object to patch does not exist",
		Err:    errors.New("it has not appeared within ready_timeout, and a patch never creates its object"),
		Advice: "Check its name and namespace. If another resource creates it, add that resource to depends_on.",
	}
}
