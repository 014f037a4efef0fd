package loss

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// These lists answer different questions. Each builds on the first, unless it says why not.

// IsData reports whether the objects of a kind are data themselves, or contain objects of others. For a live
// object, ask [DataOwner.HasData]. The overview and the report, which must not import the engine, share its list.
func IsData(kind schema.GroupKind) bool { return threat.HoldsData(kind.Group, kind.Kind) }

// IsCustom reports whether the objects of a kind are custom resources whose only data is the PVCs that they own.
func IsCustom(kind schema.GroupKind) bool { return !object.IsBuiltin(kind.Group) && !IsData(kind) }

// IsDataOwner reports whether a request for an object of a kind can destroy data.
func IsDataOwner(kind schema.GroupKind) bool {
	return IsData(kind) || kind == object.StatefulSetKind || IsCustom(kind)
}

// IsStorage reports whether the objects of a kind are data, and contain no other objects.
func IsStorage(kind schema.GroupKind) bool {
	return IsData(kind) && kind != object.NamespaceKind && kind != crd.Kind
}

// HasVolumes reports whether the objects of a kind are storage, or can request some. A password may belong to it.
func HasVolumes(kind schema.GroupKind) bool { return IsStorage(kind) || kind == object.StatefulSetKind }

// DeletionCascades reports whether the deletion of an object also deletes other objects or data. A hook of such a kind is
// neither recreated nor purged.
func DeletionCascades(kind schema.GroupKind) bool {
	return IsData(kind) || kind == object.APIServiceKind
}

// IsDataOfApplication reports whether a warning about Argo CD or Flux names an object that the component never updates.
// It leaves out volumes and CRDs, which the whole cluster shares.
func IsDataOfApplication(kind schema.GroupKind) bool {
	return IsData(kind) && kind != object.VolumeKind && kind != crd.Kind
}
