package helm

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
)

// newAPIs returns the API versions, with and without kinds, that the CustomResourceDefinitions of a
// chart define, and that are not in known.
func newAPIs(known []string, crds []object.Manifest, objects []hook.Object) []string {
	have := make(map[string]bool, len(known))
	for _, version := range known {
		have[version] = true
	}
	manifests := slices.Clone(crds)
	for _, t := range objects {
		manifests = append(manifests, t.Manifest)
	}
	var brought []string
	for _, manifest := range manifests {
		for _, version := range servedBy(manifest) {
			if !have[version] {
				have[version] = true
				brought = append(brought, version)
			}
		}
	}
	return brought
}

// omittedCRDs returns the CustomResourceDefinitions of a pass that the next one lacks.
func omittedCRDs(pass, next []hook.Object) []hook.Object {
	return slices.DeleteFunc(slices.Clone(pass), func(o hook.Object) bool {
		id := o.ID()
		return id.GroupKind() != crd.Kind || slices.ContainsFunc(next, func(other hook.Object) bool { return other.ID() == id })
	})
}

// servedBy returns "group/version" and "group/version/Kind" for all served
// versions of a CRD, as Helm's capabilities list them.
func servedBy(manifest object.Manifest) []string {
	obj := manifest.Object
	if obj.GroupVersionKind().GroupKind() != crd.Kind {
		return nil
	}
	group, _, _ := unstructured.NestedString(obj.Object, "spec", "group")
	kind, _, _ := unstructured.NestedString(obj.Object, "spec", "names", "kind")
	versions, _, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "versions")
	entries, _ := versions.([]any)
	var served []string
	for _, entry := range entries {
		version, _ := entry.(map[string]any)
		name, _ := version["name"].(string)
		if isServed, _ := version["served"].(bool); isServed && group != "" && kind != "" && name != "" {
			served = append(served, group+"/"+name, group+"/"+name+"/"+kind)
		}
	}
	return served
}
