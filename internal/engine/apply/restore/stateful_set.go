package restore

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
)

// restoreReplaced restores an object that the update has deleted. live is what the update has created
// instead; nil if that does not exist.
//
// A StatefulSet whose pods have stayed is restored in place as far as possible, with the fields of others
// and their managers. It is recreated only if it still differs then.
func (r *Rollback) restoreReplaced(ctx context.Context, o *formerObject, live *unstructured.Unstructured) error {
	change := &decide.Change{Want: o.change.Want, Live: live}
	// The update may have failed between the deletion of a StatefulSet and the creation of its successor.
	if err := r.Writer.Resume(ctx, change); err != nil {
		return err
	}
	live = change.Live
	if !mayKeepReplacement(change) {
		return r.recreateFormer(ctx, o, live)
	}

	// Restore all fields that can change in place. Immutable ones, such as the PVC templates, keep their live values.
	mutable := formerObject{original: o.original, change: o.change, live: live}
	mutable.original.Object = send.Predecessor(o.original.Object, live)
	if err := r.restoreContent(ctx, &mutable, live); err != nil {
		return err
	}

	if !equality.Semantic.DeepEqual(mutable.original.Object, o.original.Object) {
		// The former object differs in a field that was left out above.
		return r.recreateFormer(ctx, o, mutable.live)
	}

	// The content is the former one, but the object is still that of the update, with its UID.
	o.live = mutable.live
	o.recreated = true
	return nil
}

// mayKeepReplacement reports whether the update has left a StatefulSet whose running pods also fit the former one.
func mayKeepReplacement(change *decide.Change) bool {
	return change.Live != nil && change.Live.GetDeletionTimestamp() == nil && send.KeepsPods(change)
}
