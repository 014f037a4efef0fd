package decide

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Edit is a field or a whole list item that somebody has added to a live object.
type Edit struct {
	// Path ends in a [record.SetMember] if the edit is a member of a set.
	Path fieldpath.Path
	// Pointer leads to the same field in the live object.
	Pointer string
	// Managers are the clients that have set it, such as kubectl-edit.
	Managers []string
}

// IsRestart reports whether the edit is the annotation of kubectl rollout restart.
func (e Edit) IsRestart() bool {
	name := e.Path[len(e.Path)-1].FieldName
	return name != nil && *name == object.RestartedAtAnnotation
}

// RemovedEdits returns those of an object's added fields that a write of its manifest removes. A list item, such as a
// sidecar, is one edit together with its fields. key is that of the record.
func RemovedEdits(want *component.Want, added []record.AddedField, key []byte) []Edit {
	if want.Hook != nil || want.UnlessExists || want.Policies.Reconcile.WritesOnce() {
		return nil // These have no ordinary update.
	}

	var removed []Edit
	for _, field := range added {
		path, ok := field.FieldPath()
		edit := Edit{Path: path, Pointer: field.Pointer, Managers: field.Managers}
		// The user may have copied the edit into the manifest.
		if ok && policyRemoves(want, edit, field.SurvivesApply) && !isInManifest(want, path, key) {
			removed = append(removed, edit)
		}
	}

	paths := fieldpath.NewSet()
	for _, edit := range removed {
		paths.Insert(edit.Path)
	}
	removed = slices.DeleteFunc(removed, func(edit Edit) bool {
		for length := 1; length < len(edit.Path); length++ {
			if paths.Has(edit.Path[:length]) {
				return true
			}
		}
		return false
	})
	slices.SortFunc(removed, func(a, b Edit) int { return a.Path.Compare(b.Path) })
	return removed
}

// policyRemoves reports whether the update policy of an object removes a field that its manifest lacks.
func policyRemoves(want *component.Want, edit Edit, survivesApply bool) bool {
	// The list item around the edit can have another index in the manifest. A pattern may name either.
	inManifest, _ := fields.Translate(edit.Pointer, edit.Path, want.Object.Object)
	isIgnored := ignoresPointer(want, edit.Pointer) || ignoresPointer(want, inManifest)

	switch policy := want.Policies.Update; {
	case policy == component.UpdateRecreate:
		// The new object has only what the manifest says, even in ignored fields. Its pods are new in any case.
		return !edit.IsRestart()
	case policy == component.UpdateReplace:
		return !isIgnored
	default:
		return policy.Overrides() && !isIgnored && !survivesApply
	}
}

// isInManifest reports whether a manifest sets the field of an [Edit].
func isInManifest(want *component.Want, path fieldpath.Path, key []byte) bool {
	last := path[len(path)-1]
	if last.Value == nil {
		return fields.IsSet(want.Object.Object, path)
	}

	members, _ := fields.At(want.Object.Object, path[:len(path)-1])
	return len(key) > 0 && slices.ContainsFunc(jsonvalue.Items(members), func(member any) bool {
		return last.Equals(record.SetMember(key, value.NewValueInterface(member)))
	})
}
