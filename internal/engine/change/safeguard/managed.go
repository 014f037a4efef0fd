package safeguard

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// managedTypes returns the additional managed types that the cluster serves; none if the safeguard is off.
func (g Safeguard) managedTypes(ctx context.Context) ([]object.Type, error) {
	if len(g.types) == 0 || g.off {
		return nil, nil
	}
	types, err := g.typesIn(ctx, func(gv schema.GroupVersion) bool {
		return slices.ContainsFunc(g.types, func(pattern component.TypePattern) bool { return pattern.MatchesGroup(gv.Group) })
	})
	if err != nil {
		return nil, g.unchecked("other custom resources of the kinds in additional_managed_types exist", err)
	}
	return slices.DeleteFunc(types, func(served object.Type) bool { return !component.MatchesAny(g.types, served.GVK.GroupKind()) }), nil
}

// isLeaving reports whether an object is an instance of an additional managed type that is being deleted.
func (g Safeguard) isLeaving(item metav1.PartialObjectMetadata, served object.Type) bool {
	return item.DeletionTimestamp != nil && component.MatchesAny(g.types, served.GVK.GroupKind())
}

// Leaving returns the foreign instances of additional managed types that are being deleted. They cause no
// refusal, but they need their operator until they are gone.
func (g Safeguard) Leaving(ctx context.Context) (map[object.ID]metav1.PartialObjectMetadata, error) {
	types, err := g.managedTypes(ctx)
	found := map[object.ID]metav1.PartialObjectMetadata{}
	for _, served := range types {
		list, err := g.access.ProviderCluster().ListStored(ctx, served, "", "")
		if err != nil {
			return nil, g.unchecked(object.ShortKind(served.GVK.GroupKind())+" has other custom resources", err)
		}
		for _, item := range list {
			if g.isLeaving(item, served) && g.foreign(item, served) {
				found[object.ID{Group: served.GVK.Group, Kind: served.GVK.Kind, Namespace: item.Namespace, Name: item.Name}] = item
			}
		}
	}
	return found, err
}
