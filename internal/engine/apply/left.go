package apply

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/prune"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// borrowedByWrites returns what the workloads that an apply writes use outside the component, before and afterwards.
// If the apply fails or is killed, the next run may know only one of the two versions.
func borrowedByWrites(p *plan.Plan, rec *record.Record) []record.Borrowed {
	items := formerItems(p.Checked.Changes, p.Preview.Baseline.Prior)
	for _, change := range p.Checked.Changes {
		if !change.NeedsNoWrite() && !change.IsOwnedByOthers() && change.Hook == nil {
			// The write may never happen, so nothing may say yet that the component has created the PVCs.
			items = append(items, record.Item{ID: change.ID, Planned: p.Preview.Planned.Objects[change.Key], Adopted: true})
		}
	}

	own := sets.New[object.ID]()
	for _, item := range rec.Inventory {
		own.Insert(item.ID)
	}
	return slices.DeleteFunc(prune.BorrowedBy(items), func(b record.Borrowed) bool { return own.Has(b.ID) })
}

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
