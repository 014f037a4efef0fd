package send

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// KeepsMount reports whether a live workload keeps a mount in its update, although its manifest may not have it.
// For example, an operator has added the volume, or ignore_fields covers it.
func KeepsMount(s *session.Access, change *decide.Change, mount loss.Mount) bool {
	template, _ := object.PodTemplateAt(change.ID.GroupKind())
	volumes := template + "/spec/volumes"
	// path leads to the source of the mount: a volume of the pod template, or the PVC templates of a StatefulSet.
	inVolumes := fieldpath.MakePathOrDie(fieldpath.KeyByFields("name", mount.Volume), "persistentVolumeClaim")
	path := append(fields.PathOf(volumes), inVolumes...)
	if mount.IsTemplate() {
		path = fields.PathOf("/spec/volumeClaimTemplates")
	}

	if change.Preserved.Fields != nil && fields.Overlaps(change.Preserved.Fields, path) {
		return true
	}

	// The manifest alone decides about a recreated workload, about PVC templates, and about a PVC that it has mounted
	// before. It also overwrites a volume with the same name. For all other volumes, the field managers decide.
	wasInManifest := change.Recorded != nil && loss.MountsIn(change.ID, change.Recorded.Planned).Cover(mount.PVC)
	namePointers := jsonvalue.Expand(change.Object.Object, volumes+"/*/name")
	isOverwritten := slices.ContainsFunc(namePointers, func(pointer string) bool {
		name, _ := jsonvalue.ValueAt(change.Object.Object, pointer)
		return name == mount.Volume
	})
	if change.Action() == decide.Recreate || mount.IsTemplate() || wasInManifest || isOverwritten {
		return false
	}
	return KeepsField(s, change, path)
}
