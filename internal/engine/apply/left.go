package apply

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// formerItems returns the component's own objects that an apply writes, as they were before.
func formerItems(changes []*decide.Change) (items []record.Item) {
	for _, change := range changes {
		if change.Recorded != nil && !change.NeedsNoWrite() && !change.IsOwnedByOthers() {
			items = append(items, *change.Recorded)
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
