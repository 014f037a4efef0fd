package health

import (
	"context"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// readUnrecorded reads the objects that the record does not show as applied. They may exist nevertheless,
// because an apply only writes the record after each wave. The permission to read them may not exist yet.
func readUnrecorded(
	ctx context.Context, s *session.Access, all observe.LiveObjects, inventory []record.Item, owner component.Owner,
) error {
	items := slices.DeleteFunc(slices.Clone(inventory), func(item record.Item) bool { return item.Planned != "" })
	found, _, err := observe.ListAvailable(ctx, s, owner, items, observe.LeaveOut)
	if err != nil {
		return err
	}
	maps.Copy(all, found)
	for i, item := range items {
		existedBefore := item.Adopted || item.OwnedByOthers
		if all[item.ID] != nil || !existedBefore {
			continue
		}
		// It existed before the apply, and may not have the label of the component.
		live, err := observe.GetItem(ctx, s, &items[i])
		if err != nil && cluster.ReasonOf(err) != cluster.Forbidden {
			return err
		}
		all[item.ID] = live
	}
	return nil
}
