package observe

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// addOverwritten reads by name the objects that a listing has missed, and adds those whose ownership labels
// a controller has overwritten. Objects whose absence is expected cost no request.
func addOverwritten(
	ctx context.Context, s *session.Access, owner component.Owner, items []record.Item, live LiveObjects,
) error {
	missed := slices.DeleteFunc(slices.Clone(items), func(item record.Item) bool {
		return live[item.ID] != nil || !MayBeOverwritten(&item)
	})
	get := func(ctx context.Context, item record.Item) (*unstructured.Unstructured, error) {
		return getOverwritten(ctx, s, owner, &item)
	}

	found, err := parallel.Map(ctx, s.Options.Workers, missed, get)
	for _, obj := range found {
		if obj != nil {
			live[object.IDOf(obj)] = obj
		}
	}
	return err
}

// MayBeOverwritten reports whether to look for the object of an item by name if its label does not find it. A
// controller can only have overwritten the label of an object that the component has applied, and that still exists.
func MayBeOverwritten(item *record.Item) bool {
	// A purged object or an expired Job is expected to be gone. But in the phase Completing, the purge is not finished.
	mayExist := !item.MayBeAbsent() || item.Phase == record.Completing
	return item.WasApplied() && mayExist
}

// getOverwritten reads the object of an item; nil unless it belongs to the owner.
func getOverwritten(
	ctx context.Context, s *session.Access, owner component.Owner, item *record.Item,
) (*unstructured.Unstructured, error) {
	live, err := GetItem(ctx, s, item)
	// The listing has already decided what a missing permission means. Some kinds, such as access reviews, have no GET.
	if cluster.ReasonOf(err) == cluster.Forbidden || apierrors.IsMethodNotSupported(err) {
		return nil, nil
	}
	if err != nil || live == nil {
		return nil, err
	}

	ours, err := record.Owns(ctx, s, owner, item, live)
	if !ours {
		return nil, s.ConnectionError(err)
	}
	return live, nil
}
