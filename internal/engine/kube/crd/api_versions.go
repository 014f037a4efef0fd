package crd

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// APIVersions returns what the CRDs among some manifests serve, as Helm's capabilities list it: "group/version" and
// "group/version/Kind". Charts can see the order, which is that of the manifests and their versions.
func APIVersions(manifests ...object.Manifest) []string {
	var apis []string
	for _, manifest := range manifests {
		obj := manifest.Object
		if obj.GroupVersionKind().GroupKind() != Kind {
			continue
		}

		group, _, _ := unstructured.NestedString(obj.Object, "spec", "group")
		kind, _, _ := unstructured.NestedString(obj.Object, "spec", "names", "kind")
		if group == "" || kind == "" {
			// The CRD is incomplete, as a patch of one is.
			continue
		}

		for _, version := range servedVersions(obj) {
			for _, api := range []string{group + "/" + version, group + "/" + version + "/" + kind} {
				if !slices.Contains(apis, api) {
					apis = append(apis, api)
				}
			}
		}
	}
	return apis
}
