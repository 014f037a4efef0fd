package apply

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// formerItems returns the component's own objects that an apply writes, as they were before. If the record is lost, the
// state stands in for it. prior is nil for a create.
func formerItems(changes []*decide.Change, prior *record.Prior) (items []record.Item) {
	unrecorded := map[object.ID]bool{}
	for _, change := range changes {
		switch {
		case change.NeedsNoWrite(), change.IsOwnedByOthers():
		case change.Recorded == nil:
			unrecorded[change.ID] = true
		default:
			items = append(items, *change.Recorded)
		}
	}
	if len(unrecorded) == 0 {
		return items
	}

	for _, item := range prior.Items() {
		if unrecorded[item.ID] {
			items = append(items, item)
		}
	}
	return items
}

// successor returns the component that replaces the deleted one in the same cluster; empty if none is known.
func (d *deletion) successor() component.Owner {
	clusterID, _, _, ok := component.LiveOwner{ID: d.owner.ID}.ParseID()
	if !ok || d.Approved != nil || d.Planned == nil || d.Planned.Cluster != d.Identity.Cluster {
		return component.Owner{}
	}
	return component.NewOwner(clusterID, d.Planned.Namespace, d.Planned.Name)
}
