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

	// Release has the namespace of Helm's Secrets. With Flux, the annotations can name that of the objects instead.
	return release == r.Release.Namespace+"/"+r.Release.Name || release == r.ObjectNamespace()+"/"+r.Release.Name
}

// MaySkip reports whether an item comes from the folder crds/ of a Helm release, and no apply has taken it over.
// Helm records these objects even with --skip-crds, so they may belong to the platform. It is then no error if
// the user may not read them.
func (r *Record) MaySkip(item Item) bool {
	isFromCRDFolder := TakingOver(r) && r.ReleaseCRDs[item.Key]
	// Changed is the object's entry in the attribute "changes", which only an apply sets.
	neverApplied := item.Changed == ""
	// The objects of crds/ are orphaned by default. With another policy, the component may have to delete the object.
	staysInCluster := item.DeletePolicy == component.DeleteOrphan
	return isFromCRDFolder && neverApplied && staysInCluster
}
