package crd

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// APIVersions returns what the CRDs among some manifests serve, sorted, and as Helm's capabilities list it:
// "group/version" and "group/version/Kind".
func APIVersions(manifests ...object.Manifest) []string {
	var apis []string
	for gvk := range DefinedTypes(manifests) {
		version := gvk.GroupVersion().String()
		apis = append(apis, version, version+"/"+gvk.Kind)
	}
	slices.Sort(apis)
	return slices.Compact(apis)
}
