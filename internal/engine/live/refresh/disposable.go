package refresh

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// isDisposable reports whether an item is a Namespace whose deletion takes along what components have left in it.
func isDisposable(item *record.Item) bool {
	return item.ID.GroupKind() == object.NamespaceKind && item.AsksForDeletion() && !item.OwnedByOthers
}

// disposablePVCs returns the PVCs that a disposable Namespace takes along; none for another item. Components have left
// them, or would leave them in a destroy, which may be a part of the same run. Adopted data is not among them.
func (r *refresher) disposablePVCs(ctx context.Context, item *record.Item) (disposable loss.NamedLosses) {
	if !isDisposable(item) {
		return nil
	}

	labels := r.in.Access.OwnerLabels()
	// r.pvcs keeps the error for the caller's own use of this list.
	pvcs, _, _ := r.pvcs.In(ctx, r.in.Access.Cluster, item.ID.Name)
	var unmarked []loss.Data
	for _, pvc := range pvcs {
		data := loss.Data{ID: object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name}, UID: pvc.UID}
		switch {
		case labels.OwnerOf(&pvc).Hash != "", labels.IsAdopted(&pvc):
			// Its component decides about it, or it has existed before that.
		case labels.IsDisowned(&pvc):
			disposable = append(disposable, data)
		default:
			unmarked = append(unmarked, data)
		}
	}
	if len(unmarked) == 0 {
		return disposable
	}

	mounts := r.templatesOfOtherComponents(ctx, item.ID.Name)
	for _, data := range unmarked {
		if mounts.Cover(data.ID) {
			disposable = append(disposable, data)
		}
	}
	return disposable
}

// templatesOfOtherComponents returns the PVC templates of the StatefulSets that other components have created in a
// namespace. Without an answer, it returns none. Then no plan names their PVCs, which block the Namespace.
func (r *refresher) templatesOfOtherComponents(ctx context.Context, namespace string) (templates loss.Mounts) {
	labels := r.in.Access.OwnerLabels()
	sets, _ := r.in.Access.ProviderCluster().List(ctx, cluster.BuiltinType(object.StatefulSetKind), namespace, labels.Owner())
	for _, set := range sets {
		if labels.OwnerOf(&set).Hash == r.in.Owner.Hash || labels.IsAdopted(&set) {
			continue
		}
		for _, mount := range loss.MountsOf(object.IDOf(&set), set.Object) {
			if mount.IsTemplate() {
				templates = append(templates, mount)
			}
		}
	}
	return templates
}
