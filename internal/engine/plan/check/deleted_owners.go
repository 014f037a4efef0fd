package check

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// findDeletedWithOwners finds the objects that should outlast the apply, but that Kubernetes deletes with an owner. An
// adoption keeps owner references, so that happens if a Secret replaces the custom resource that has generated it.
func (f *findings) findDeletedWithOwners(ctx context.Context, namedLosses loss.NamedLosses) {
	if f.request.Replaced {
		return // The live objects are those of the old component, whose deletion has [RefuseLossWithOwners].
	}

	access := f.checker.Access
	deleted := deletionsOf(f.changeSet.Removals, f.live)
	for _, unwanted := range f.unwanted.deleted {
		deleted.add(unwanted.Live)
	}
	pruned := maps.Clone(deleted)
	for _, change := range f.changeSet.Changes {
		if deletesDependents(change) {
			deleted.add(change.Live)
		}
	}

	for _, change := range f.changeSet.Changes {
		if change.IsOwnedByOthers() {
			continue
		}

		owner, err := deleted.checkDependent(ctx, access, change.Live, namedLosses)
		if err != nil {
			f.problems = append(f.problems, err)
		}
		switch {
		case owner == nil:
		case pruned[owner.GetUID()] != nil && !loss.IsData(change.ID.GroupKind()):
			f.outliveOwner(change.Live, owner)
		default:
			f.notices = append(f.notices, notice.DeletedWithOwner(change.ID, object.IDOf(owner)))
		}
	}

	// An operator may have made its custom resource the owner of the Secret with its password.
	for _, removal := range f.changeSet.Removals {
		live := f.live[removal.Item.ID]
		isNeeded := removal.Action == leave.Spare || removal.IsInUse && !removal.Item.OwnedByOthers
		if !isNeeded || live == nil || loss.IsData(removal.Item.ID.GroupKind()) {
			continue
		}
		if owner := pruned.ownerOf(live, ownerReaderOf(ctx, access), nil); owner != nil {
			f.outliveOwner(live, owner)
		}
	}
	f.problems = append(f.problems, deleted.checkOrphans(ctx, access, f.changeSet.Removals, f.live, namedLosses)...)
}

// outliveOwner lets the apply remove the owner references of an object, and announces that write.
func (f *findings) outliveOwner(live, owner *unstructured.Unstructured) {
	f.outliveOwners = append(f.outliveOwners, live)
	f.notices = append(f.notices, notice.OutlivesOwner(object.IDOf(live), object.IDOf(owner)))
}

// deletesDependents reports whether the apply deletes the live object of a manifest, with the objects that it owns.
func deletesDependents(change *decide.Change) bool {
	// A recreated StatefulSet can leave its dependents to its successor.
	isRecreated := change.Action() == decide.Recreate && change.ID.GroupKind() != object.StatefulSetKind
	isPurged := change.Policies.PurgeOrder != nil && !change.IsOwnedByOthers()
	return isRecreated || isPurged
}

// RefuseLossWithOwners returns an error if the deletion of a component would take along data that it has to leave in the
// cluster. An example is an adopted PVC with an owner reference to one of the component's Deployments.
func RefuseLossWithOwners(
	ctx context.Context, s *session.Access, removals leave.Fates, live observe.LiveObjects, namedLosses loss.NamedLosses,
) error {
	return errors.Join(deletionsOf(removals, live).checkOrphans(ctx, s, removals, live, namedLosses)...)
}

// deletions are the live objects that an apply or a destroy deletes.
type deletions map[types.UID]*unstructured.Unstructured

func deletionsOf(removals leave.Fates, live observe.LiveObjects) deletions {
	deleted := deletions{}
	for _, removal := range removals {
		if !removal.Stays() {
			deleted.add(live[removal.Item.ID])
		}
	}
	return deleted
}

// add leaves out an object that is gone or terminating, because no further request decides about its dependents.
func (d deletions) add(live *unstructured.Unstructured) {
	if live != nil && live.GetDeletionTimestamp() == nil {
		d[live.GetUID()] = live
	}
}

// checkOrphans returns an error for each object with data that should stay in the cluster, but is lost with an owner.
func (d deletions) checkOrphans(
	ctx context.Context, s *session.Access, removals leave.Fates, live observe.LiveObjects, namedLosses loss.NamedLosses,
) (problems []error) {
	for _, removal := range removals {
		item := removal.Item
		if !removal.Stays() || item.OwnedByOthers || !loss.IsData(item.ID.GroupKind()) {
			continue
		}
		if _, err := d.checkDependent(ctx, s, live[item.ID], namedLosses); err != nil {
			problems = append(problems, err)
		}
	}
	return problems
}

// checkDependent returns the deleted object that takes a live one along; nil if there is none. If that would destroy
// data whose loss the plan does not name, it returns an error instead. live may be nil.
func (d deletions) checkDependent(
	ctx context.Context, s *session.Access, live *unstructured.Unstructured, namedLosses loss.NamedLosses,
) (*unstructured.Unstructured, error) {
	if len(d) == 0 || live == nil || live.GetDeletionTimestamp() != nil || d[live.GetUID()] != nil {
		return nil, nil
	}

	data := loss.Data{ID: object.IDOf(live), UID: live.GetUID()}
	owner := d.ownerOf(live, ownerReaderOf(ctx, s), nil)
	if owner == nil || !loss.IsData(data.ID.GroupKind()) || namedLosses.Covers(data) {
		return owner, nil
	}

	// The deletion of a StatefulSet or a custom resource spares the PVCs that it knows of, unless the plan names them.
	dataOwner, err := s.Cluster.DataOwner(ctx, owner)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	if loss.NamedLosses(loss.DestroyedData(dataOwner, nil)).Has(data) {
		return nil, nil
	}

	return nil, &fault.ObjectError{
		ID:    data.ID,
		Title: "Data would be deleted with its owner",
		Err:   fmt.Errorf("it belongs to %s, so Kubernetes would delete both together", dataOwner.ID),
		Advice: "Nothing was deleted. To give up the data, delete the object yourself. To keep it, first remove its owner references:" +
			fault.RemoveOwnersCommand(data.ID),
	}
}

// An ownerReader returns the object that a reference of a dependent names; nil if it is gone or cannot be read.
type ownerReader func(dependent *unstructured.Unstructured, ref metav1.OwnerReference) *unstructured.Unstructured

// ownerOf returns the deleted object from which a dependent descends. It returns nil if there is none, or if another
// owner is known to stay, because Kubernetes collects only objects without any owner. path has the dependents that have
// led here, so that a cycle ends.
func (d deletions) ownerOf(dependent *unstructured.Unstructured, read ownerReader, path []types.UID) *unstructured.Unstructured {
	if slices.Contains(path, dependent.GetUID()) {
		return nil
	}

	var found *unstructured.Unstructured
	for _, ref := range dependent.GetOwnerReferences() {
		if d[ref.UID] != nil {
			found = d[ref.UID]
			continue
		}

		owner := read(dependent, ref)
		if owner == nil {
			continue
		}
		found = d.ownerOf(owner, read, append(path, dependent.GetUID()))
		if found == nil {
			return nil
		}
	}
	return found
}

// ownerReaderOf reads owners from the cluster. It ignores errors, so that a broken operator cannot block its own repair.
func ownerReaderOf(ctx context.Context, s *session.Access) ownerReader {
	return func(dependent *unstructured.Unstructured, ref metav1.OwnerReference) *unstructured.Unstructured {
		served, err := s.Cluster.Catalog.AnyTypeFor(ctx, schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind))
		if err != nil {
			return nil
		}

		namespace := ""
		if served.Namespaced {
			namespace = dependent.GetNamespace()
		}

		ctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
		defer cancel()
		owner, err := s.Cluster.Get(ctx, served, namespace, ref.Name)
		if err != nil || owner.GetUID() != ref.UID {
			return nil
		}
		return owner
	}
}
