package record

import (
	"context"
	"errors"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Owns reports whether a live object belongs to an owner. Either it has the owner's label, or it is the object of an item
// whose ownership labels a controller has overwritten (rules-ownership.md, "Ownership"). item is nil if the
// inventory has none.
func Owns(
	ctx context.Context, s *session.Access, owner component.Owner, item *Item, live metav1.Object,
) (bool, error) {
	has := s.OwnerLabels().OwnerOf(live)
	switch {
	case has.Hash == owner.Hash:
		return true, nil
	case !item.WasAppliedTo(s, live):
		return false, nil
	case has.Hash == "":
		// A removal leaves no trace of its author. But a controller that replaces the metadata also drops the annotation.
		lostAnnotation := live.GetAnnotations()[s.OwnerLabels().Owner()] == ""
		return lostAnnotation && wasTakenOverByController(s, live), nil
	case has.ID == owner.ID:
		return IsOwnerLabelSetByController(s, live), nil
	}
	return HasCopiedOwnerLabels(ctx, s, item.ID, live)
}

// StillOwns is like [Owns] for a later version of an object that has belonged to the owner.
func StillOwns(
	ctx context.Context, s *session.Access, owner component.Owner, before, live *unstructured.Unstructured,
) (bool, error) {
	if live == nil || live.GetUID() != before.GetUID() {
		return false, nil
	}
	return Owns(ctx, s, owner, &Item{ID: object.IDOf(before), UID: before.GetUID()}, live)
}

// WasApplied reports whether the component has had the object of an item as its own. The item may be nil.
func (i *Item) WasApplied() bool {
	if i == nil || i.OwnedByOthers {
		return false
	}
	hasWrittenManifest := i.Planned != "" && !i.IsUnwritten()
	return i.UID != "" || hasWrittenManifest
}

// IsUnwritten reports whether the record has a planned text that no apply has written. That holds for hooks that have
// never run, and for the objects of a Helm release.
func (i *Item) IsUnwritten() bool {
	return i.Planned != "" && i.Phase != "" && i.LastApplied.IsZero()
}

// WasAppliedTo reports whether a live object is that of an item, and no other object with the same name. Without a
// UID, the provider must still manage one of its fields. The item may be nil.
func (i *Item) WasAppliedTo(s *session.Access, live metav1.Object) bool {
	if !i.WasApplied() {
		return false
	}
	if i.UID == live.GetUID() {
		return true
	}
	return i.UID == "" && !LastWrite(s, live).IsZero()
}

// HasCopiedOwnerLabels reports whether the ownership labels of an object are only a controller's copy, and so name
// no owner. A backup tool, or a provider with another field_manager, also looks like a controller. So the record of
// the named owner must agree.
func HasCopiedOwnerLabels(ctx context.Context, s *session.Access, id object.ID, live metav1.Object) (bool, error) {
	if !IsOwnerLabelSetByController(s, live) {
		return false, nil
	}
	has := s.OwnerLabels().OwnerOf(live)
	if has.ID == "" {
		return true, nil
	}
	listed, err := MayList(ctx, s, has, id)
	return !listed, err
}

// MayList reports whether an owner may have an object in its inventory. Only a missing or a readable record can deny that.
func MayList(ctx context.Context, s *session.Access, owner component.LiveOwner, id object.ID) (bool, error) {
	_, namespace, name, ok := owner.ParseID()
	if !ok {
		return true, nil
	}
	rec, err := OpenStore(s, namespace, name).Load(ctx)
	if isClosed(err) {
		return true, nil
	}
	if err != nil {
		return true, err
	}
	isOwnersRecord := rec != nil && rec.OwnerID == owner.ID
	return isOwnersRecord && rec.Find(id) != nil, nil
}

// WasTakenOver reports whether another component has applied an object later than an owner. Once a controller has
// overwritten the ownership labels, only the records tell. If it cannot read all of them, it reads those of the
// owner's namespace.
func WasTakenOver(
	ctx context.Context, s *session.Access, owner component.Owner, live *unstructured.Unstructured,
) (bool, error) {
	records, err := List(ctx, s.ProviderCluster(), "")
	if isClosed(err) {
		_, namespace, _, _ := component.LiveOwner{ID: owner.ID}.ParseID()
		records, err = List(ctx, s.ProviderCluster(), namespace)
	}
	if err != nil && !isClosed(err) {
		return false, err
	}
	last := owner.ID
	at := time.Time{}
	for _, rec := range records {
		item := rec.Find(object.IDOf(live))
		if item.WasAppliedTo(s, live) && item.LastApplied.After(at) {
			last = rec.OwnerID
			at = item.LastApplied
		}
	}
	return last != owner.ID, nil
}

// isClosed reports whether an error says that this user, or this version of the provider, cannot read a record.
func isClosed(err error) bool {
	_, unreadable := errors.AsType[*UnreadableError](err)
	return unreadable || cluster.ReasonOf(err) == cluster.Forbidden
}

// IsOwnerLabelSetByController reports whether only controllers have written the ownership label of an object.
func IsOwnerLabelSetByController(s *session.Access, live metav1.Object) bool {
	labels, _ := s.OwnerLabels().KeysOn(live)
	at := slices.IndexFunc(labels, func(key string) bool { return live.GetLabels()[key] != "" })
	return at >= 0 && isOfControllers(s, live, fieldpath.MakePathOrDie("metadata", "labels", labels[at]))
}

// wasTakenOverByController reports whether a controller has become the owner of an object, and no tool has deployed
// the object after the provider.
func wasTakenOverByController(s *session.Access, live metav1.Object) bool {
	ref := metav1.GetControllerOf(live)
	if ref == nil {
		return false
	}
	ours := LastWrite(s, live)
	deployed := slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		isDeployment := s.Managers().Of(entry) == fieldmanager.Tool && entry.Subresource == ""
		return isDeployment && entry.Time != nil && !entry.Time.Time.Before(ours)
	})
	if deployed {
		return false
	}
	refPath := fieldpath.MakePathOrDie("metadata", "ownerReferences", fieldpath.KeyByFields("uid", string(ref.UID)))
	return isOfControllers(s, live, refPath)
}

// LastWrite returns when the provider has last changed an object; zero if it manages none of its fields.
func LastWrite(s *session.Access, live metav1.Object) (last time.Time) {
	for _, entry := range live.GetManagedFields() {
		if entry.Manager == s.Options.FieldManager && entry.Time != nil && entry.Time.After(last) {
			last = entry.Time.Time
		}
	}
	return last
}

// isOfControllers reports whether controllers manage a field, and nobody else does.
func isOfControllers(s *session.Access, live metav1.Object, field fieldpath.Path) bool {
	manages := func(controller bool) bool {
		return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
			if s.Managers().IsController(entry) != controller {
				return false
			}
			managed, err := cluster.FieldsOf(entry)
			return err == nil && managed.Has(field)
		})
	}
	return manages(true) && !manages(false)
}
