package refresh

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// noteDataOwner stores the snapshot of an object that can hold data. live is nil if it does not exist. A custom
// resource gets its PVCs from [observe.AddOwnedPVCs].
func (r *refresher) noteDataOwner(ctx context.Context, item *record.Item, live *unstructured.Unstructured) (err error) {
	kind := item.ID.GroupKind()
	absentOrShared := live == nil || item.OwnedByOthers
	customWithoutOwnPVCs := loss.IsCustom(kind) && absentOrShared
	if !loss.IsDataOwner(kind) || customWithoutOwnPVCs {
		return nil
	}
	if live == nil && item.IsPatch {
		if live, err = observe.GetItem(ctx, r.in.Access, item); err != nil {
			return err
		}
	}
	snapshot := loss.Snapshot{DataOwner: loss.DataOwner{ID: item.ID, Gone: true}}
	switch {
	case live == nil:
	case item.IsPatch:
		snapshot, err = observe.PatchedSnapshotOf(r.in.Access, live, r.in.Owner, item.Undo)
	case observe.WasOnlyLabelled(r.in.Access, live, r.in.Record):
		snapshot = observe.SnapshotOf(r.in.Access, live, observe.AfterTakeover)
	case record.TakingOver(r.in.Record):
		snapshot = observe.SnapshotOf(r.in.Access, live, observe.FromRelease)
	default:
		snapshot = observe.SnapshotOf(r.in.Access, live, observe.NoAdoption)
	}
	switch {
	case err != nil, live == nil:
	case r.mayLosePVCs(snapshot.DataOwner):
		snapshot.DataOwner, err = r.pvcs.DataOwner(ctx, r.in.Access.Cluster, live)
	case len(item.NamedPVCs) > 0:
		err = r.pvcs.FindApproved(ctx, r.in.Access.Cluster, &snapshot.DataOwner, item.NamedPVCs)
	}
	observe.ReadPVCPolicies(r.in.Access, snapshot.PVCs)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.result.DataOwners[item.Key] = snapshot
	return r.in.Access.ConnectionError(err)
}

// unrecordedData returns the objects that can hold data, and that a killed apply has written without recording
// that. Otherwise, no plan would name their data, and they would outlive the component. That is still the case
// for an object that cannot be read, which may be the very reason why it was never applied.
func (r *refresher) unrecordedData(ctx context.Context) observe.LiveObjects {
	items := slices.DeleteFunc(slices.Clone(r.in.Record.Inventory), func(item record.Item) bool {
		return item.Planned != "" || !loss.IsDataOwner(item.ID.GroupKind())
	})
	listed, _, _ := observe.ListWith(ctx, r.in.Access, r.in.Owner, items,
		func(ctx context.Context, target observe.ListTarget, selector string) ([]unstructured.Unstructured, error) {
			return observe.ListIn(ctx, r.in.Access, target, selector, items, observe.LeaveOut)
		})
	found := observe.LiveObjects{}
	for _, item := range items {
		live := listed[item.ID]
		if live != nil && r.in.Access.OwnerLabels().OwnerOf(live).Hash == r.in.Owner.Hash {
			found[item.ID] = live
		}
	}
	return found
}

// mayLosePVCs reports whether a plan may have to name the PVCs of a StatefulSet. Even if it retains
// them, they are deleted with a Namespace of the component.
func (r *refresher) mayLosePVCs(dataOwner loss.DataOwner) bool {
	if dataOwner.ID.GroupKind() != object.StatefulSetKind {
		return false
	}
	if dataOwner.Rules.DeletesPVCs() || dataOwner.Rules.DeletesSurplusPVCs() {
		return true
	}
	namespace := object.ID{Kind: object.NamespaceKind.Kind, Name: dataOwner.ID.Namespace}
	return r.in.Record.Find(namespace) != nil
}
