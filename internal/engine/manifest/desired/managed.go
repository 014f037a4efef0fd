package desired

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// managedTypes are the types that a component defines: with its CRDs, with
// its APIServices, and with additional_managed_types.
type managedTypes struct {
	// declared are the types of CRDs, which also say how they are served.
	declared map[schema.GroupVersionKind]object.Type
	// aggregated are the group-versions of APIServices.
	aggregated map[schema.GroupVersion]bool
	patterns   []component.TypePattern
}

// managedTypesOf collects the types that some manifests define. additional is the attribute additional_managed_types.
func managedTypesOf(manifests []object.Manifest, additional []string) managedTypes {
	ownTypes := managedTypes{
		declared:   crd.DefinedTypes(manifests),
		aggregated: map[schema.GroupVersion]bool{},
		patterns:   component.ParseTypePatterns(additional),
	}
	for _, manifest := range manifests {
		if manifest.Object.GroupVersionKind().GroupKind() == object.APIServiceKind {
			ownTypes.aggregated[servedByAPIService(manifest.Object)] = true
		}
	}
	return ownTypes
}

// includes reports whether the component defines a type.
func (m managedTypes) includes(gvk schema.GroupVersionKind) bool {
	if _, ok := m.declared[gvk]; ok || m.aggregated[gvk.GroupVersion()] {
		return true
	}
	return component.MatchesAny(m.patterns, gvk.GroupKind())
}

// servedByAPIService returns the group-version that an APIService serves.
func servedByAPIService(apiService *unstructured.Unstructured) schema.GroupVersion {
	group, _, _ := unstructured.NestedString(apiService.Object, "spec", "group")
	version, _, _ := unstructured.NestedString(apiService.Object, "spec", "version")
	return schema.GroupVersion{Group: group, Version: version}
}
