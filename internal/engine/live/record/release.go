package record

import (
	"cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// ObjectNamespace returns the default namespace of the recorded objects. For a Helm release, it differs from
// that of [Release] if Flux stores the release beside its HelmRelease.
func (r *Record) ObjectNamespace() string {
	target, _ := r.Inputs[component.TargetNamespaceInput].(string)
	return cmp.Or(target, r.Namespace)
}

// TakesOver reports whether the component takes over the release that the annotations of an object name, as
// "namespace/name".
func (r *Record) TakesOver(release string) bool {
	if !TakingOver(r) {
		return false
	}
	return release == r.Release.Namespace+"/"+r.Release.Name || release == r.ObjectNamespace()+"/"+r.Release.Name
}

// MaySkip reports whether an item comes from the folder crds/ of a Helm release, and no apply has taken it over.
// Helm records these objects even with --skip-crds, so they may belong to the platform.
func (r *Record) MaySkip(item Item) bool {
	isFromCRDFolder := TakingOver(r) && r.ReleaseCRDs[item.Key]
	neverApplied := item.Changed == ""
	staysInCluster := item.DeletePolicy == component.DeleteOrphan
	return isFromCRDFolder && neverApplied && staysInCluster
}
