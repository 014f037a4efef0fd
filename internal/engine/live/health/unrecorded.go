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

// readUnrecorded reads the objects that the record does not show as applied, because their field Planned is empty, and
// adds them to the map all. They may exist nevertheless, because an apply only saves the record after each wave. The
// permission to read them may not exist yet, so a forbidden object counts as missing.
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
		// An object that existed before the apply may lack the label of the component, so the LIST can miss it.
		existedBefore := item.Adopted || item.OwnedByOthers
		if all[item.ID] != nil || !existedBefore {
			continue
		}
		live, err := observe.GetItem(ctx, s, &items[i])
		if err != nil && cluster.ReasonOf(err) != cluster.Forbidden {
			return err
		}
		all[item.ID] = live
	}
	return nil
}
