package safeguard

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Relabelled returns a warning about objects that leave the component, but no longer have the label
// of their owner. The provider does not delete them. live are the objects that have the label.
func Relabelled(
	ctx context.Context, s *session.Access, owner component.Owner, component string, removals []*record.Removal, live observe.LiveObjects,
) ([]fault.Warning, error) {
	found, err := parallel.Map(ctx, s.Options.Workers, removals, func(ctx context.Context, removal *record.Removal) ([]string, error) {
		if removal.Orphan || removal.Item.Done() || live[removal.Item.ID] != nil {
			return nil, nil
		}
		found, err := observe.GetItem(ctx, s, &removal.Item)
		if err != nil || found == nil || s.Marks().OwnerOf(found).Hash == owner.Hash {
			return nil, err
		}
		return []string{fmt.Sprintf(" %s   %s", removal.Item.ID, s.Marks().OwnerOf(found).Describe())}, nil
	})
	lines := slices.Concat(found...)
	if err != nil || len(lines) == 0 {
		return nil, err
	}
	slices.Sort(lines)
	return []fault.Warning{{
		Title: fmt.Sprintf("%s to component %s", phrase.Counted(len(lines), "object no longer belongs", "objects no longer belong"), component),
		Lines: append(lines, " These objects have lost the component's ownership label. The provider does not delete them, and no "+
			"longer manages them."),
	}}, nil
}
