package ledger

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// BeginRemoval prepares the record for a prune or a deletion. The remover calls announce before it deletes a group of
// objects. That marks them as being deleted, and saves the record.
func (l *Ledger) BeginRemoval(
	namedLosses loss.NamedLosses,
) (announce func(context.Context, leave.Fates) error) {
	// If the plan has named a Namespace and its PVCs, the entry of the Namespace lists these PVCs. After an
	// interruption, the next plan can then name them again, although their StatefulSets are gone.
	for _, data := range namedLosses {
		namespace := l.item(object.ID{Kind: object.NamespaceKind.Kind, Name: data.ID.Namespace})
		if data.ID.GroupKind() != object.PVCKind || namespace == nil {
			continue
		}

		isNamespaceNamed := namedLosses.Has(loss.Data{ID: namespace.ID})
		if isNamespaceNamed && !namespace.NamedPVCs.Has(data) {
			// The entry may share the slice with the record that the plan has read.
			namespace.NamedPVCs = append(slices.Clip(namespace.NamedPVCs), data)
		}
	}

	return func(ctx context.Context, stage leave.Fates) error {
		for _, removal := range stage {
			if item := l.item(removal.Item.ID); item != nil {
				item.Phase = record.ItemDeleting
			}
		}
		return l.Save(ctx)
	}
}
