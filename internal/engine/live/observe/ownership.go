package observe

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// OwnershipOf says whether a live object belongs to the component, to somebody else, or to nobody.
// An owner of this provider does not count if its record is gone or no longer lists the object, or
// if it is the same component with another cluster id. Objects that a controller owns are foreign.
func OwnershipOf(
	ctx context.Context, s *session.Access, live *unstructured.Unstructured, owner component.Owner, c component.Component,
) (component.Ownership, error) {
	if live == nil {
		return component.Absent, nil
	}
	has := s.Marks().OwnerOf(live)
	switch {
	// Controllers copy labels to the objects that they create, but not annotations.
	case has.Hash == owner.Hash && (has.ID == owner.ID || has.Controller == ""):
		return component.Ours, nil
	case has.Controller != "":
		return component.Foreign, nil
	case has.Hash == "":
		return component.Unowned, nil
	}
	_, namespace, name, ok := has.Ours()
	if !ok {
		return component.Foreign, nil
	}
	if namespace == c.Namespace && name == c.Name {
		return component.Unowned, nil
	}
	rec, err := record.OpenStore(s, namespace, name).Load(ctx)
	if err != nil {
		var unreadable *record.UnreadableError
		if cluster.ReasonOf(err) == cluster.Forbidden || errors.As(err, &unreadable) {
			return component.Foreign, nil
		}
		return component.Foreign, err
	}
	if rec == nil || rec.OwnerID != has.ID || rec.Find(object.IDOf(live)) == nil {
		return component.Unowned, nil
	}
	return component.Foreign, nil
}

// ReadMarks adds to an inventory what the live objects say themselves; see [ReadMark].
func ReadMarks(s *session.Access, items []record.Item, live LiveObjects) {
	for i := range items {
		if found := live[items[i].ID]; found != nil {
			ReadMark(s, &items[i], found)
		}
	}
}

// ReadMark adds to an item what its live object says: whether it was adopted, whether a controller
// owns it, and whether an annotation keeps it in the cluster.
func ReadMark(s *session.Access, item *record.Item, live *unstructured.Unstructured) {
	item.Adopted = item.Adopted || s.Marks().IsAdopted(live)
	item.Controlled = metav1.GetControllerOf(live) != nil
	policies, problems := component.PoliciesOf(live, s.Options.AnnotationPrefix, component.Defaults{Delete: item.DeletePolicy})
	if len(problems) == 0 && policies.DeleteExplicit && policies.Delete != component.DeleteDelete {
		item.DeletePolicy, item.DeleteExplicit = policies.Delete, true
	}
}
