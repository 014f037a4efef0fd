package observe

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// OwnershipOf says whether a live object belongs to the component, to somebody else, or to nobody. live is nil if the
// object does not exist, and item is nil if the inventory does not list it.
func OwnershipOf(
	ctx context.Context, s *session.Access, live *unstructured.Unstructured, item *record.Item,
	owner component.Owner, c component.Component,
) (component.Ownership, error) {
	if live == nil {
		return component.Absent, nil
	}

	liveOwner := s.OwnerLabels().OwnerOf(live)
	_, namespace, name, ok := liveOwner.ParseID()
	sameComponent := ok && namespace == c.Namespace && name == c.Name
	// An object names its owner twice: with a hash in a label, and with the ID in an annotation. Most controllers copy
	// labels to the objects that they create. So if an object has a controller, its label may be a copy, unless the
	// annotation agrees.
	mayBeCopy := liveOwner.Controller != "" && liveOwner.ID != owner.ID

	// The order matters: an object that the component has applied stays its own when a controller becomes its owner.
	// Any other object with a controller is foreign, even without a label.
	ours, err := record.Owns(ctx, s, owner, item, live)
	switch {
	case err != nil:
		return component.Foreign, err
	case ours && !mayBeCopy, ours && item.WasAppliedTo(s, live):
		return component.Ours, nil
	case liveOwner.Controller != "":
		return component.Foreign, nil
	case liveOwner.Hash == "", sameComponent:
		// The object has no ownership label, or that of this component with another cluster ID, as after a restore
		// into a new cluster.
		return component.Unowned, nil
	}

	// The label names another owner. That does not count if its record is gone, or no longer lists the object. After an
	// error, listed is true.
	isListed := record.MayHaveInInventory
	if owner.CopiedFrom != "" && liveOwner.ID == owner.CopiedFrom && live.GetNamespace() == c.Namespace {
		// A restore has copied the object together with the record. The team that gets the copy may not be allowed
		// to read the original.
		isListed = record.IsKnownToHaveInInventory
	}
	listed, err := isListed(ctx, s, liveOwner, object.IDOf(live))
	if listed {
		return component.Foreign, err
	}
	return component.Unowned, nil
}

// ReadOwnerships adds to the inventory of a record what the live objects say themselves; see [ReadOwnership].
func ReadOwnerships(s *session.Access, rec *record.Record, live LiveObjects) {
	for i := range rec.Inventory {
		if found := live[rec.Inventory[i].ID]; found != nil {
			ReadOwnership(s, &rec.Inventory[i], found, rec.Chart)
		}
	}
}

// ReadOwnership adds to an item what its live object says: all of [ReadProtection], and whether Helm, Argo CD or Flux
// would keep it, whoever has asked for that.
func ReadOwnership(s *session.Access, item *record.Item, live *unstructured.Unstructured, ofChart bool) {
	ReadProtection(s, item, live, ofChart)
	if component.DeletePolicyOf(live.GetAnnotations(), s.Options.AnnotationPrefix) != component.DeleteDelete {
		item.FollowKeepMark(live)
	}
}

// ReadProtection adds to an item what keeps its live object even if the manifest asks for a deletion. That is an
// adoption, a controller, or an annotation. ofChart says that a chart has rendered the object.
func ReadProtection(s *session.Access, item *record.Item, live *unstructured.Unstructured, ofChart bool) {
	item.Adopted = item.Adopted || s.OwnerLabels().IsAdopted(live)
	item.Controlled = metav1.GetControllerOf(live) != nil

	// Somebody may have annotated the live object with a delete policy. A valid one that keeps the object counts, but
	// "delete" does not take away the protection in the record.
	defaults := component.Defaults{Delete: item.DeletePolicy}
	policies, problems := component.PoliciesOf(live, s.Options.AnnotationPrefix, defaults)
	if len(problems) == 0 && policies.DeleteExplicit && policies.Delete != component.DeleteDelete {
		item.DeletePolicy = record.StrictestDeletePolicy(*item, policies.Delete)
		item.DeleteExplicit = true
	}

	// Helm does not prune an object with a live "helm.sh/resource-policy: keep", whatever the manifest says. The same
	// holds here for the objects of a chart or a release, and for any such annotation that somebody has set with kubectl.
	// A patched object is never deleted, and its annotations say nothing about the patch.
	annotations := live.GetAnnotations()
	followsHelm := (ofChart || release.NameInAnnotations(annotations) != "") && component.HasHelmKeep(annotations)
	isProtected := !item.IsPatch && (followsHelm || !ManualDeletePolicies(s, live, nil).Empty())
	if isProtected && component.DeletePolicyOf(annotations, s.Options.AnnotationPrefix) == component.DeleteOrphan {
		item.DeletePolicy = component.DeleteOrphan
		item.DeleteExplicit = true
	}
}
