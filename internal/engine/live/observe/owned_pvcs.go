package observe

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// HasData reports whether a live object holds data, like a bound PVC, or a custom resource that owns PVCs; see
// [loss.DataOwner.HasData]. live may be nil. It reads PVCs only for a custom resource.
func HasData(
	ctx context.Context, s *session.Access, pvcs *cluster.PVCLists, live *unstructured.Unstructured,
) (bool, error) {
	if live == nil {
		return false, nil
	}

	dataOwner := loss.DataOwnerOf(live, s.Options.FieldManager)
	if loss.IsCustom(dataOwner.ID.GroupKind()) {
		if err := pvcs.FindOwned(ctx, s.Cluster, &dataOwner); err != nil {
			return false, s.ConnectionError(err)
		}
	}
	return dataOwner.HasData(), nil
}

// AddOwnedPVCs gives the custom resources among dataOwners the PVCs that they own, such as those of a database. It
// deletes the entries of the custom resources that own none, and leaves those of other kinds as they are.
func AddOwnedPVCs(
	ctx context.Context, s *session.Access, pvcs *cluster.PVCLists, dataOwners map[string]loss.Snapshot,
) error {
	for key, snapshot := range dataOwners {
		if !loss.IsCustom(snapshot.ID.GroupKind()) {
			continue
		}

		err := pvcs.FindOwned(ctx, s.Cluster, &snapshot.DataOwner)
		// A kind between the custom resource and a PVC may be unreadable, because its operator is broken. That must not
		// stop the plan that repairs it. The PVCs that could not be traced are safe: no apply deletes what no plan
		// names.
		_, unreadable := errors.AsType[*cluster.UnreadableOwnersError](err)
		if err != nil && !unreadable {
			return s.ConnectionError(err)
		}

		ReadPVCPolicies(s, snapshot.PVCs)
		dataOwners[key] = snapshot
		if !snapshot.OwnsPVCs() {
			delete(dataOwners, key)
		}
	}
	return nil
}

// PVCOwners returns the snapshots of the custom resources that own PVCs after an apply, by key. The state
// does not show these PVCs, so a plan without a refresh could not name them otherwise. After an error, it
// returns none, so that their data stays.
func PVCOwners(ctx context.Context, s *session.Access, inventory []record.Item) map[string]loss.Snapshot {
	owners := map[string]loss.Snapshot{}
	for _, item := range inventory {
		// The component deletes no object of others, and has already deleted a purged one.
		if loss.IsCustom(item.ID.GroupKind()) && !item.OwnedByOthers && !item.Purged() {
			owners[item.Key] = loss.Snapshot{DataOwner: loss.DataOwner{ID: item.ID}}
		}
	}

	err := AddOwnedPVCs(ctx, s, &cluster.PVCLists{OwnerTimeout: s.ReadTimeout}, owners)
	if err != nil || len(owners) == 0 {
		return nil
	}
	return owners
}

// ReadPVCPolicies replaces the annotations of PVCs with the delete policies in them.
func ReadPVCPolicies(s *session.Access, pvcs []loss.PVC) {
	for i, pvc := range pvcs {
		pvcs[i].Policy = string(component.DeletePolicyOf(pvc.Annotations, s.Options.AnnotationPrefix))
		pvcs[i].Annotations = nil
	}
}
