package patch

import (
	"encoding/json"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// capture returns what is needed to restore a field of an object: how much of its path exists, its value, and its
// managers.
func capture(obj *unstructured.Unstructured, path fieldpath.Path) (field Field, err error) {
	for i, element := range path {
		text, err := fieldpath.SerializePathElement(element)
		if err != nil {
			return field, err
		}
		field.Path = append(field.Path, text)
		if _, exists := fields.At(obj.Object, path[:i+1]); exists {
			field.Existed = i + 1
		}
	}

	former, exists := fields.At(obj.Object, path)
	if !exists {
		return field, nil // The patch adds the field, so there is no former value.
	}
	for _, owner := range fieldmanager.Read(obj) {
		all, err := owner.Fields()
		if err != nil {
			return field, err
		}
		held := fields.Filter(all, func(other fieldpath.Path) bool { return fields.IsBelow(other, path) })
		if !held.Empty() {
			field.Managers = append(field.Managers, owner.With(held).Entry)
		}
	}
	field.Value, err = json.Marshal(former)
	return field, err
}

// path parses the stored path of the field.
func (f Field) path() (fieldpath.Path, error) {
	path := make(fieldpath.Path, len(f.Path))
	for i, text := range f.Path {
		var err error
		path[i], err = fieldpath.DeserializePathElement(text)
		if err != nil {
			return nil, err
		}
	}
	return path, nil
}

// restore returns a copy of a live object without the patch of a manager, and the fields that it has
// restored. A field that others have set in the meantime keeps their value.
func restore(
	live *unstructured.Unstructured, manager string, undo *Undo,
) (_ *unstructured.Unstructured, restored []Field, _ error) {
	base := live.DeepCopy()
	all := fieldmanager.Read(live)
	owners := all.Without(fieldmanager.Named(manager))
	managed, errAll := all.Fields()
	others, errOthers := owners.Fields()
	if err := errors.Join(errAll, errOthers); err != nil {
		return nil, nil, err
	}

	if undo == nil || undo.UID != live.GetUID() {
		undo = &Undo{} // The object was never patched, or has been recreated since.
	}
	for _, field := range undo.Fields {
		path, err := field.path()
		if err != nil {
			return nil, nil, err
		}

		_, exists := fields.At(live.Object, path)
		stillRemoved := field.Removes && !exists
		mayBePatched := fields.HasAtOrBelow(managed, path) || stillRemoved
		if !mayBePatched {
			continue // Nobody manages the field any more, as after somebody has deleted it.
		}
		if exists && fields.HasAtOrBelow(others, path) {
			continue // Others manage the present value, so it stays. A missing field has no value of theirs to keep.
		}

		if err := field.restoreIn(base.Object, path, others); err != nil {
			return nil, nil, err
		}
		restored = append(restored, field)
	}

	owners, err := owners.Give(formerOwners(restored)...)
	base.SetManagedFields(owners.Entries())
	return base, restored, err
}

// restoreIn gives a field its former value. Maps and items that the patch has added go, too, unless others
// have fields in them.
func (f Field) restoreIn(content map[string]any, path fieldpath.Path, others *fieldpath.Set) error {
	if f.Existed == len(path) {
		var former any
		if err := kjson.Unmarshal(f.Value, &former); err != nil {
			return errors.New("the previous value of a field cannot be read")
		}
		fields.Put(content, path, former)
		return nil
	}

	// The patch has added the field. Remove the outermost part of the path that is new, and has no field of others.
	end := f.Existed + 1
	for end < len(path) && fields.HasAtOrBelow(others, path[:end]) {
		end++
	}
	fields.Remove(content, path[:end])
	return nil
}

// formerOwners returns who has managed some fields before they were patched.
func formerOwners(restored []Field) (former fieldmanager.Owners) {
	for _, field := range restored {
		for _, entry := range field.Managers {
			former = append(former, fieldmanager.Owner{Entry: entry})
		}
	}
	return former
}
