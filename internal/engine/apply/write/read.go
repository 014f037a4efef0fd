package write

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
)

// Read reads an object that the plan could not read, and decides what happens to it. It refuses an
// object that the component would have to adopt.
func (w *Writer) Read(ctx context.Context, change *decide.Change) error {
	if change.IsPatch() {
		change.MarkReadable()
		change.PatchUnseen() // [Writer.Patch] reads the object.
		return nil
	}

	if err := w.decideAgain(ctx, change); err != nil {
		return err
	}
	change.MarkReadable()
	return nil
}

// get reads an object; nil if it does not exist. A custom type has the same retry policy as a write, because its
// conversion webhook or its own API server may still be starting.
func (w *Writer) get(ctx context.Context, change *decide.Change) (*unstructured.Unstructured, error) {
	if object.IsBuiltin(change.ID.Group) {
		return w.Access.Get(ctx, change.Type, change.ID)
	}

	live, err := w.Budget.Repeat(ctx, w.retryPolicy(change), func() (live *unstructured.Unstructured, err error) {
		err = observe.WithTimeLimit(ctx, w.Access, change.Type.GVK, w.Access.ReadTimeout, func(ctx context.Context) error {
			live, err = w.Access.Get(ctx, change.Type, change.ID)
			return err
		})
		return live, err
	})
	// For example, the conversion webhook of the kind still does not answer.
	if observe.IsUnreadable(change.ID.GroupKind(), err) {
		return nil, &fault.ObjectError{
			ID:     change.ID,
			Origin: change.Origin,
			Title:  "Object cannot be read",
			Err:    &fault.ServerError{Text: w.Access.ServerText(change.ID, err), Cause: err},
			Advice: "Repair the operator that serves its kind. Then run terraform apply again.",
		}
	}
	return live, err
}
