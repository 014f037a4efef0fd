package crd

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Kind is the kind of a CustomResourceDefinition.
var Kind = object.CRDKind

// DefinedKind returns the kind that a CustomResourceDefinition defines.
func DefinedKind(crd *unstructured.Unstructured) schema.GroupKind {
	group, _, _ := unstructured.NestedString(crd.Object, "spec", "group")
	kind, _, _ := unstructured.NestedString(crd.Object, "spec", "names", "kind")
	return schema.GroupKind{Group: group, Kind: kind}
}

// HasConversionWebhook reports whether a webhook converts the instances of a CustomResourceDefinition.
func HasConversionWebhook(crd *unstructured.Unstructured) bool {
	strategy, _, _ := unstructured.NestedString(crd.Object, "spec", "conversion", "strategy")
	return strategy == "Webhook"
}

// DefinedTypes returns the types that the CustomResourceDefinitions among the manifests define,
// with their scope and plural.
func DefinedTypes(manifests []object.Manifest) map[schema.GroupVersionKind]object.Type {
	types := map[schema.GroupVersionKind]object.Type{}
	for _, manifest := range manifests {
		obj := manifest.Object
		if obj.GroupVersionKind().GroupKind() != Kind {
			continue
		}

		group, _, _ := unstructured.NestedString(obj.Object, "spec", "group")
		kind, _, _ := unstructured.NestedString(obj.Object, "spec", "names", "kind")
		plural, _, _ := unstructured.NestedString(obj.Object, "spec", "names", "plural")
		scope, _, _ := unstructured.NestedString(obj.Object, "spec", "scope")
		for _, version := range servedVersions(obj) {
			gv := schema.GroupVersion{Group: group, Version: version}
			types[gv.WithKind(kind)] = object.Type{
				GVK:        gv.WithKind(kind),
				Resource:   gv.WithResource(plural),
				Namespaced: scope == "Namespaced",
			}
		}
	}
	return types
}

// servedVersions returns the names of the versions that a CustomResourceDefinition serves.
func servedVersions(crd *unstructured.Unstructured) []string {
	list, _, _ := unstructured.NestedFieldNoCopy(crd.Object, "spec", "versions")
	entries, _ := list.([]any)

	var versions []string
	for _, entry := range entries {
		version, ok := entry.(map[string]any)
		if !ok {
			continue
		}
		name, _ := version["name"].(string)
		if served, _ := version["served"].(bool); served && name != "" {
			versions = append(versions, name)
		}
	}
	return versions
}

// Versions returns the versions of a CustomResourceDefinition by name, as they are written in it.
func Versions(crd *unstructured.Unstructured) map[string]map[string]any {
	versions := map[string]map[string]any{}
	list, _, _ := unstructured.NestedFieldNoCopy(crd.Object, "spec", "versions")
	entries, _ := list.([]any)
	for _, entry := range entries {
		if version, ok := entry.(map[string]any); ok {
			versions[fmt.Sprint(version["name"])] = version
		}
	}
	return versions
}
