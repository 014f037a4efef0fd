package left

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// NameOfOwner returns "namespace/name" for the hash in the label of some objects; empty if they do not tell it.
//
// Data has the ID of its former owner in an annotation. What a delete policy has kept has only the hash. But names,
// labels and Helm's annotations usually repeat the component's name, and the hash proves a guess. clusterID may be empty.
func NameOfOwner(labels component.OwnerLabels, clusterID, hash string, objects []Object) string {
	namespaces := map[string]bool{}
	names := map[string]bool{}
	for _, o := range objects {
		for id := range strings.FieldsSeq(o.Metadata.Annotations[labels.Owner()]) {
			if _, namespace, name, ok := (component.LiveOwner{ID: id}).ParseID(); ok && component.OwnerWithID(id).Hash == hash {
				return namespace + "/" + name
			}
		}

		namespaces[o.ID.Namespace] = true
		namespaces[o.Metadata.Annotations["meta.helm.sh/release-namespace"]] = true
		if o.ID.Kind == "Namespace" {
			namespaces[o.ID.Name] = true
		}
		texts := append(slices.Collect(maps.Values(o.Metadata.Labels)), o.Metadata.Annotations["meta.helm.sh/release-name"], o.ID.Namespace)
		for _, text := range append(texts, prefixesOf(o.ID.Name)...) {
			names[text] = true
		}
	}

	for namespace := range namespaces {
		for name := range names {
			if component.NewOwner(clusterID, namespace, name).Hash == hash {
				return namespace + "/" + name
			}
		}
	}
	return ""
}

// prefixesOf returns "shop", "shop-db" and "shop-db-login" for the last of these.
func prefixesOf(name string) (prefixes []string) {
	for i, letter := range name {
		if letter == '-' {
			prefixes = append(prefixes, name[:i])
		}
	}
	return append(prefixes, name)
}
