package patch

import (
	"encoding/json"
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// capture returns a field as it is in an object.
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
		return field, nil
	}
	for _, entry := range obj.GetManagedFields() {
		all, err := cluster.FieldsOf(entry)
		if err != nil {
			return field, err
		}
		held := fields.Filter(all, func(other fieldpath.Path) bool { return fields.IsBelow(other, path) })
		if !held.Empty() {
			field.Managers = append(field.Managers, cluster.WithFields(entry, held))
		}
	}
	field.Value, err = json.Marshal(former)
	return field, err
}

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
func restore(live *unstructured.Unstructured, manager string, undo *Undo) (_ *unstructured.Unstructured, restored []Field, _ error) {
	base := live.DeepCopy()
	entries := without(live.GetManagedFields(), manager)
	managed, errAll := cluster.FieldsOf(live.GetManagedFields()...)
	others, errOthers := cluster.FieldsOf(entries...)
	if err := errors.Join(errAll, errOthers); err != nil {
		return nil, nil, err
	}
	if undo == nil || undo.UID != live.GetUID() {
		undo = &Undo{}
	}
	for _, field := range undo.Fields {
		path, err := field.path()
		if err != nil {
			return nil, nil, err
		}
		_, exists := fields.At(live.Object, path)
		stillRemoved := field.Removes && !exists
		mayBePatched := fields.Reaches(managed, path) || stillRemoved
		if !mayBePatched {
			continue
		}
		if exists && fields.Reaches(others, path) {
			continue
		}
		if err := field.restoreIn(base.Object, path, others); err != nil {
			return nil, nil, err
		}
		restored = append(restored, field)
	}
	entries, err := giveBack(entries, restored)
	base.SetManagedFields(entries)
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
	end := f.Existed + 1
	for end < len(path) && fields.Reaches(others, path[:end]) {
		end++
	}
	fields.Remove(content, path[:end])
	return nil
}

// without returns the entries of all managers but one.
func without(entries []metav1.ManagedFieldsEntry, manager string) []metav1.ManagedFieldsEntry {
	return slices.DeleteFunc(entries, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == manager })
}

// giveBack returns the entries with the former managers of restored fields.
func giveBack(entries []metav1.ManagedFieldsEntry, restored []Field) ([]metav1.ManagedFieldsEntry, error) {
	for _, field := range restored {
		for _, former := range field.Managers {
			at := slices.IndexFunc(entries, func(entry metav1.ManagedFieldsEntry) bool {
				return cluster.IsSameManager(entry, former)
			})
			if at < 0 {
				entries = append(entries, former)
				continue
			}
			all, err := cluster.FieldsOf(entries[at], former)
			if err != nil {
				return nil, err
			}
			entries[at] = cluster.WithFields(entries[at], all)
		}
	}
	return entries, nil
}
