package send

import (
	"context"
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// FieldsToRemove returns the fields of a live object that the component takes over, and that neither the
// manifest nor another manager keeps.
func FieldsToRemove(
	ctx context.Context, s *session.Access, change *decide.Change,
) (*fieldpath.Set, *drift.Projection, error) {
	taken, held, err := TakenFields(change, TakesOver(s, change))
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", change.ID, err)
	}
	projected, err := drift.Project(ctx, s, change.Object.Object, change.Live.Object)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", change.ID, err)
	}

	// An empty map that another manager has set, such as "resources", is no field any more if the
	// manifest fills it.
	leaves := taken.Union(projected.Fields).Union(held).Leaves()
	toRemove := leaves.Difference(projected.Fields).Difference(held)
	return withWholeItems(toRemove, held.Union(projected.Fields)), projected, nil
}

// withWholeItems adds the whole list item around a removed field, if no field of that item is kept. Otherwise, the
// item would stay without the fields that identify it, and make the whole list invalid.
func withWholeItems(toRemove, kept *fieldpath.Set) *fieldpath.Set {
	items := fieldpath.NewSet()
	toRemove.Iterate(func(path fieldpath.Path) {
		below := kept
		for i, element := range path[:len(path)-1] {
			below = below.WithPrefix(element)
			// An element without a field name is a list item. Neither it nor anything in it may be kept.
			if element.FieldName == nil && below.Empty() && !kept.Has(path[:i+1]) {
				items.Insert(path[:i+1].Copy())
				return
			}
		}
	})
	return toRemove.Union(items)
}
