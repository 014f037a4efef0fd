package refresh

import (
	"context"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// PresentData returns [record.Private.DataOwners] as a refresh would find them now. The plan of a deletion uses them
// to announce the data that will be lost, which an outdated state may lack. If the cluster does not tell in time,
// PresentData returns those of the prior state.
func PresentData(
	ctx context.Context, access *session.Access, id component.Identity, prior record.Prior,
) map[string]loss.Snapshot {
	fromState := prior.Private.DataOwners
	// Until the record is read, the state's copy of the inventory stands in for it.
	rec := record.FromPrivate(id, component.OwnerWithID(prior.Private.Owner), prior)

	offline := access.Cluster == nil
	// The objects of a Helm release have no label to be listed by.
	isHelmRelease := prior.Private.Release != nil
	if offline || isHelmRelease || len(dataItems(rec)) == 0 {
		return fromState
	}

	ctx, cancel := context.WithTimeout(ctx, access.ReadTimeout)
	defer cancel()
	found, err := record.Find(ctx, access, id)
	// If the provider now points to another cluster, its objects say nothing about the state's.
	if err != nil || prior.Private.IsElsewhere(found.ClusterID) {
		return fromState
	}
	if found.Record != nil {
		rec = found.Record
	}

	r := &refresher{
		in:     Input{Access: access, Owner: found.Owner, Record: rec},
		result: Result{DataOwners: map[string]loss.Snapshot{}},
	}
	r.pvcs.OwnerTimeout = access.ReadTimeout

	// CRDs are not read again, so their snapshots come from the state.
	maps.Copy(r.result.DataOwners, fromState)
	maps.DeleteFunc(r.result.DataOwners, func(_ string, snapshot loss.Snapshot) bool {
		return snapshot.ID.GroupKind() != crd.Kind
	})

	if err := r.readData(ctx); err != nil {
		return fromState
	}
	return r.result.DataOwners
}

// dataItems returns the objects that can hold data, except for CRDs. Those are large, and tell nothing about PVCs.
func dataItems(rec *record.Record) []record.Item {
	return slices.DeleteFunc(slices.Clone(rec.Inventory), func(item record.Item) bool {
		return !loss.IsDataOwner(item.ID.GroupKind()) || item.ID.GroupKind() == crd.Kind
	})
}

// readData fills the result's DataOwners as a refresh does, but checks no object for drift.
func (r *refresher) readData(ctx context.Context) error {
	items := dataItems(r.in.Record)
	live, err := observe.ListOwned(ctx, r.in.Access, r.in.Owner, items)
	if err != nil {
		return err
	}

	var group parallel.Group
	group.SetLimit(r.in.Access.Options.Workers)
	for _, item := range items {
		group.Go(func() error { return r.noteDataOwner(ctx, &item, live[item.ID]) })
	}
	if err := group.Wait(); err != nil {
		return err
	}

	// Deleting a custom resource, such as a database, also deletes the PVCs that it owns.
	return observe.AddOwnedPVCs(ctx, r.in.Access, &r.pvcs, r.result.DataOwners)
}
