package prune

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// BorrowedBy returns what the pods of some objects use, as their planned texts say.
func BorrowedBy(workloads []record.Item) (borrowed []record.Borrowed) {
	for _, item := range workloads {
		used := needsOfItem(item)
		for _, id := range used.named {
			borrowed = append(borrowed, record.Borrowed{ID: id})
		}
		for _, template := range used.templates {
			borrowed = append(borrowed, record.Borrowed{ID: template.Assumed()[0], Template: true, Created: !item.Adopted})
		}
	}
	return borrowed
}

// BorrowedAfter returns the objects that stay after a removal, and that the component goes on using.
func (r *Remover) BorrowedAfter(removals leave.Fates) (borrowed []record.Borrowed) {
	for _, removal := range removals {
		if b := released(removal.Item); removal.IsLeft() && r.isUsedByComponent(b) {
			borrowed = append(borrowed, b)
		}
	}
	return borrowed
}

// released returns the entry for an object that leaves the component.
func released(item record.Item) record.Borrowed {
	b := record.Borrowed{ID: item.ID, Released: true}
	if item.ID.GroupKind() == object.CRDKind {
		b.Defines = crd.KindInState(item.ID, item.Planned).Kind
	}
	return b
}
