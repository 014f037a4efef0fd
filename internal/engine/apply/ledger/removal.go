package ledger

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// BeginRemoval records the PVCs whose loss a plan has named together with their Namespaces. announce marks the
// objects of a stage as being deleted, and writes the record.
func (l *Ledger) BeginRemoval(namedLosses loss.NamedLosses) (announce func(context.Context, []*record.Removal) error) {
	for _, data := range namedLosses {
		namespace := l.item(object.ID{Kind: object.NamespaceKind.Kind, Name: data.ID.Namespace})
		if data.ID.GroupKind() == object.PVCKind && namespace != nil && namedLosses.Has(loss.Data{ID: namespace.ID}) && !namespace.NamedPVCs.Has(data) {
			namespace.NamedPVCs = append(slices.Clip(namespace.NamedPVCs), data)
		}
	}
	return func(ctx context.Context, stage []*record.Removal) error {
		for _, removal := range stage {
			if item := l.item(removal.Item.ID); item != nil {
				item.Phase = record.ItemDeleting
			}
		}
		return l.access.ConnectionError(l.Save(ctx))
	}
}
