package loss

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// veleroRestoreLabel is on each object that Velero has restored.
const veleroRestoreLabel = "velero.io/restore-name"

// sourceFields are the fields of a PVC's spec that lead to existing data. The API server copies those of one group
// to each other.
var sourceFields = [][]string{{"dataSource", "dataSourceRef"}, {"selector"}}

// IsUnbound reports whether an object, which may be nil, is a PVC that has never had a volume, and waits for no
// restored one. manager is the field manager of the provider.
func IsUnbound(live *unstructured.Unstructured, manager string) bool {
	return isPending(live) && !AwaitsRestore(live, manager)
}

// AwaitsRestore reports whether somebody else has given a pending PVC a source of data, such as a snapshot. Such a PVC
// can stay pending until its first pod starts, and a new one from the manifest would be empty. A source that the
// provider has applied does not count, because that comes from the manifest.
func AwaitsRestore(live *unstructured.Unstructured, manager string) bool {
	if !isPending(live) {
		return false
	}

	// Velero replaces the source of the manifest with its own, and then restores the former field managers. So on its
	// PVCs, a field that the provider manages proves nothing.
	managersAreReliable := live.GetLabels()[veleroRestoreLabel] == ""
	isSet := func(field string) bool { return jsonvalue.At(live.Object, "spec", field) != nil }
	isApplied := func(field string) bool { return managersAreReliable && managesSpecField(live, manager, field) }
	return slices.ContainsFunc(sourceFields, func(group []string) bool {
		return slices.ContainsFunc(group, isSet) && !slices.ContainsFunc(group, isApplied)
	})
}

// isPending reports whether an object is a PVC that has never had a volume. A PVC keeps the name of its volume
// even if that is lost.
func isPending(live *unstructured.Unstructured) bool {
	if live == nil || live.GroupVersionKind().GroupKind() != object.PVCKind {
		return false
	}
	volume, _, _ := unstructured.NestedString(live.Object, "spec", "volumeName")
	return volume == ""
}

// managesSpecField reports whether a manager has written a field of the spec, or a part of it.
func managesSpecField(live *unstructured.Unstructured, manager, field string) bool {
	managed, err := fieldmanager.Read(live).Where(fieldmanager.Named(manager)).Fields()
	if err != nil {
		return false
	}

	spec := managed.WithPrefix(fieldpath.FieldNameElement("spec"))
	name := fieldpath.FieldNameElement(field)
	return spec.Members.Has(name) || !spec.WithPrefix(name).Empty()
}
