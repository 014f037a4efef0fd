package refresh

import (
	"context"
	"maps"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// PresentData returns [record.Private.DataOwners] as a refresh would find them now. If the cluster does not tell
// in time, it returns those of the prior state.
func PresentData(
	ctx context.Context, s *session.Access, id component.Identity, prior record.Prior,
) map[string]loss.Snapshot {
	known := prior.Private.DataOwners
	rec := record.FromPrivate(id, component.OwnerWithID(prior.Private.Owner), prior)
	// The objects of a Helm release have no label to be listed by.
	offline := s.Cluster == nil
	isHelmRelease := prior.Private.Release != nil
	if offline || isHelmRelease || len(dataItems(rec)) == 0 {
		return known
	}
	ctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
	defer cancel()
	here, err := record.Find(ctx, s, id)
	if err != nil || prior.Private.IsElsewhere(here.ClusterID) {
		return known
	}
	if here.Record != nil {
		rec = here.Record
	}
	r := &refresher{
		in:     Input{Access: s, Owner: here.Owner, Record: rec},
		result: Result{DataOwners: map[string]loss.Snapshot{}},
	}
	r.pvcs.OwnerTimeout = s.ReadTimeout
	maps.Copy(r.result.DataOwners, known)
	maps.DeleteFunc(r.result.DataOwners, func(_ string, snapshot loss.Snapshot) bool {
		return snapshot.ID.GroupKind() != crd.Kind
	})
	if err := r.readData(ctx); err != nil {
		return known
	}
	return r.result.DataOwners
}

// dataItems returns the objects that can hold data, except for CRDs. Those are large, and tell nothing about PVCs.
func dataItems(rec *record.Record) []record.Item {
	return slices.DeleteFunc(slices.Clone(rec.Inventory), func(item record.Item) bool {
		return !loss.IsDataOwner(item.ID.GroupKind()) || item.ID.GroupKind() == crd.Kind
	})
}

// readData takes the snapshots of a refresh, without its comparisons.
func (r *refresher) readData(ctx context.Context) error {
	items := dataItems(r.in.Record)
	live, err := observe.ListOwned(ctx, r.in.Access, r.in.Owner, items)
	if err != nil {
		return err
	}
	var group errgroup.Group
	group.SetLimit(r.in.Access.Options.Workers)
	for _, item := range items {
		group.Go(func() error { return r.noteDataOwner(ctx, &item, live[item.ID]) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return observe.AddOwnedPVCs(ctx, r.in.Access, &r.pvcs, r.result.DataOwners)
}
