package helm

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
)

// newAPIs returns the API versions, with and without kinds, that the CustomResourceDefinitions of a
// chart define, and that are not in known.
func newAPIs(known []string, crds []object.Manifest, objects []hook.Object) []string {
	manifests := slices.Clone(crds)
	for _, t := range objects {
		manifests = append(manifests, t.Manifest)
	}
	isKnown := func(api string) bool { return slices.Contains(known, api) }
	return slices.DeleteFunc(crd.APIVersions(manifests...), isKnown)
}

// omittedCRDs returns the CustomResourceDefinitions of a pass that the next one lacks.
func omittedCRDs(pass, next []hook.Object) []hook.Object {
	return slices.DeleteFunc(slices.Clone(pass), func(o hook.Object) bool {
		id := o.ID()
		hasSameID := func(other hook.Object) bool { return other.ID() == id }
		return id.GroupKind() != crd.Kind || slices.ContainsFunc(next, hasSameID)
	})
}
