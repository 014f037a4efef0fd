package send

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// successorManager creates successors. A create makes its manager the only one of all fields, so this name
// tells which fields still have to be given back to their former managers.
const successorManager = object.AnnotationPrefix + "/successor"

// Successor returns the StatefulSet that replaces an updated one. It has the fields of others, too:
// without the replicas of an autoscaler or the annotation of a restart, pods would stop.
//
// The record stores the result, so it also has the UID and the field managers of the updated StatefulSet. The UID tells
// a later run whether the live object is still the former one. The field managers are for [ReturnFields].
func Successor(
	s *session.Access, change *decide.Change, updated *unstructured.Unstructured,
) *unstructured.Unstructured {
	next := withInheritable(updated, change.Object)
	if loss.RulesOf(change.WithoutIgnored(change.Object.Object)).DeletesPVCs() {
		loss.WhenDeleted.Set(next.Object, loss.Delete) // [Predecessor] has held it back.
	}
	if wanted := wantedReplicas(change); wanted > replicasOf(next.Object) {
		jsonvalue.PutValueAt(next.Object, object.Replicas, wanted) // [MutablePart] has held them back.
	}

	object.DropServerFields(next)
	s.OwnerLabels().SetDigest(next, change.Digest)
	next.SetUID(updated.GetUID())
	// The successor has no status, so there are no such fields to return.
	next.SetManagedFields(fieldmanager.Read(updated).Without(fieldmanager.Owner.IsOfStatus).Entries())
	return next
}

// RevisedSuccessor returns the successor that an unfinished apply has stored in the record. It gets the immutable
// fields that the manifest has now, such as the PVC templates, so that a refused change can be reverted. It stays as it
// is if the StatefulSet belongs to somebody else by now, or if the pods could not stay with the manifest.
func RevisedSuccessor(change *decide.Change, successor *unstructured.Unstructured) *unstructured.Unstructured {
	if change.IsOwnedByOthers() || !KeepsPods(&decide.Change{Want: change.Want, Live: successor}) {
		return successor
	}
	return withInheritable(successor, change.Object)
}

// CreateSuccessor creates the result of [Successor]. Call [ReturnFields] afterwards.
func CreateSuccessor(
	ctx context.Context, s *session.Access, served object.Type, successor *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	obj := successor.DeepCopy()
	object.DropServerFields(obj)
	creator := s.Cluster.AsManager(successorManager)
	created, err := creator.Create(ctx, served, obj, cluster.Persist)
	if !cluster.IsUnnamedLoss(err) {
		return created, err
	}

	// The request was not sent, because it would destroy data that the plan has not announced. The StatefulSet would
	// adopt pods beyond its replicas, and delete their PVCs. A new plan cannot announce that while the StatefulSet
	// does not exist, so create it with whenScaled: Retain.
	loss.SetRetain(object.StatefulSetKind, obj.Object)
	return creator.Create(ctx, served, obj, cluster.Persist)
}

// ReturnFields gives the fields of a created successor back to their managers. It writes nothing if that
// has happened already, and fails with a conflict if the object has changed since it was read.
func ReturnFields(
	ctx context.Context, s *session.Access, served object.Type, successor, live *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	owners := fieldmanager.Read(live)
	if !owners.Any(fieldmanager.Named(successorManager)) {
		return live, nil
	}
	owners, err := returnedManagers(fieldmanager.Read(successor), owners)
	if err != nil {
		return nil, err
	}
	return s.Cluster.SetManagers(ctx, served, live, owners)
}

// returnedManagers replaces the manager that has created a successor with the former managers. A field
// that somebody has changed since the create stays with its new manager.
func returnedManagers(former, live fieldmanager.Owners) (fieldmanager.Owners, error) {
	isCreator := fieldmanager.Named(successorManager)
	written, errWritten := live.Without(isCreator).Fields()
	unchanged, errUnchanged := live.Where(isCreator).Fields()
	if err := errors.Join(errWritten, errUnchanged); err != nil {
		return nil, err
	}

	// The creator still has the fields that nobody has changed. A field that only others have is theirs now.
	former, err := former.Take(fieldmanager.Anybody, written.Difference(unchanged))
	if err != nil {
		return nil, err
	}
	return live.Without(isCreator).Give(former...)
}
