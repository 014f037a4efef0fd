package record

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// CanHoldData reports whether a destroy could lose data with the object. A hook is recreated for each run, so it only
// counts if it is data itself.
func (i Item) CanHoldData() bool {
	kind := i.ID.GroupKind()
	return loss.IsData(kind) || loss.IsDataOwner(kind) && !i.Hook
}

// AdoptData marks the objects that can hold data as adopted. It is for a resource that imports them, because reverting
// that import destroys the component.
func AdoptData(items []Item) {
	for i := range items {
		items[i].Adopted = items[i].Adopted || items[i].CanHoldData()
	}
}

// KeepAdoptedData takes over from private state which data is adopted. An import writes nothing to the cluster, so the
// record learns of it only from the next apply.
func (f *Found) KeepAdoptedData(private Private) {
	f.AdoptedData = map[object.ID]bool{}
	for _, known := range private.Inventory {
		if !known.Adopted {
			continue
		}
		if item, err := known.Item(); err == nil && item.CanHoldData() {
			f.AdoptedData[item.ID] = true
		}
	}

	if f.Record == nil {
		return
	}
	for i := range f.Record.Inventory {
		item := &f.Record.Inventory[i]
		item.Adopted = item.Adopted || f.AdoptedData[item.ID]
	}
}
