package safeguard

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
)

// platformKinds are the kinds that platforms put into every namespace. Of these, only ConfigMaps have data.
var platformKinds = []schema.GroupKind{
	{Kind: "ConfigMap"}, {Kind: "ServiceAccount"}, {Kind: "LimitRange"}, {Kind: "ResourceQuota"},
	{Group: "rbac.authorization.k8s.io", Kind: "Role"}, {Group: "rbac.authorization.k8s.io", Kind: "RoleBinding"},
	{Group: "networking.k8s.io", Kind: "NetworkPolicy"},
}

// withoutPlatform drops the objects of one namespace that the platform puts into every namespace. An object
// stays in the list if anything cannot be read.
func (g Safeguard) withoutPlatform(
	ctx context.Context, served object.Type, items []metav1.PartialObjectMetadata,
) []metav1.PartialObjectMetadata {
	if len(items) == 0 || items[0].Namespace == metav1.NamespaceDefault || !slices.Contains(platformKinds, served.GVK.GroupKind()) {
		return items
	}
	usual, err := g.access.Own().ListMetadata(ctx, served, metav1.NamespaceDefault, "")
	if err != nil {
		return items
	}
	return slices.DeleteFunc(items, func(item metav1.PartialObjectMetadata) bool {
		return slices.ContainsFunc(usual, func(twin metav1.PartialObjectMetadata) bool { return twin.Name == item.Name }) &&
			g.hasTwin(ctx, served, item)
	})
}

// hasTwin reports whether only controllers have written an object, and have put the same data into the
// namespace default.
func (g Safeguard) hasTwin(ctx context.Context, served object.Type, item metav1.PartialObjectMetadata) bool {
	live, err := g.access.Own().Get(ctx, served, item.Namespace, item.Name)
	if err != nil || g.access.Marks().OwnerOf(live).Hash != "" {
		return false
	}
	twin, err := g.access.Own().Get(ctx, served, metav1.NamespaceDefault, item.Name)
	if err != nil {
		return false
	}
	writers := slices.DeleteFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool { return entry.Subresource != "" })
	for _, entry := range writers {
		wroteTwin := slices.ContainsFunc(twin.GetManagedFields(), func(other metav1.ManagedFieldsEntry) bool {
			return other.Manager == entry.Manager
		})
		if !wroteTwin || !observe.IsController(g.access, entry) {
			return false
		}
	}
	same := func(field string) bool { return equality.Semantic.DeepEqual(live.Object[field], twin.Object[field]) }
	return len(writers) > 0 && same("data") && same("binaryData")
}
