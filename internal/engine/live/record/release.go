package record

import (
	"cmp"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// MarkedRelease is a Helm release that a component has marked as uninstalled, and not removed yet. Only that mark
// proves an unfinished takeover if the record is lost. Private state still names a release that the user has
// uninstalled since.
type MarkedRelease struct {
	Release Release
	// ObjectNamespace is the default namespace of its objects; see [Record.ObjectNamespace].
	ObjectNamespace string
	// CRDs, Manifests and Secrets are [Record.ReleaseCRDs], [Record.ReleaseManifests] and [Record.ReleaseSecrets].
	CRDs      map[string]bool
	Manifests map[string]*unstructured.Unstructured
	Secrets   *redact.Redactor
}

// ContinueTakeover makes a new record, which replaces a lost one, take over a release. marked may be nil.
func (r *Record) ContinueTakeover(marked *MarkedRelease) {
	if marked == nil {
		return
	}

	r.Release = &marked.Release
	r.ReleaseCRDs = marked.CRDs
	r.ReleaseManifests = marked.Manifests
	r.ReleaseSecrets = marked.Secrets
	r.Inputs = Inputs{component.TargetNamespaceInput: marked.ObjectNamespace}
}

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

// MayShare reports whether an item of [Record.MaySkip] is a CRD. Other releases can list it, too, so it may have another
// owner by now, with which the takeover then shares it.
func (r *Record) MayShare(item Item) bool {
	return item.ID.GroupKind() == object.CRDKind && r.MaySkip(item)
}
