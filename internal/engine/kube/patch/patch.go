// Package patch sets single fields of an object that belongs to somebody else, and restores them. It
// only computes, and sends no request. Begin with [Change].
package patch

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// Undo is what a component needs to take back its patch. It can contain secret values.
type Undo struct {
	// UID identifies the patched object. A newer object with the same name has no field of the patch.
	UID types.UID `json:"uid"`
	// Content is the patch itself. Only records up to format 8 have it, and their migration removes it.
	Content json.RawMessage `json:"content,omitempty"`
	// Fields are those that the patch sets or removes, with their former values.
	Fields []Field `json:"fields,omitempty"`
}

// Field is a field that a patch sets or removes, as it was before.
type Field struct {
	// Path has the notation of managed fields.
	Path []string `json:"path"`
	// Removes means that the patch has null for the field.
	Removes bool `json:"removes,omitempty"`
	// Existed counts the elements of the path that existed. If all did, Value is the former value.
	Existed int             `json:"existed"`
	Value   json.RawMessage `json:"value,omitempty"`
	// Managers are the former managers, with their fields at and below the path.
	Managers []metav1.ManagedFieldsEntry `json:"managers,omitempty"`
}

// Patch is a part of an object. The zero value changes nothing.
type Patch struct {
	Content map[string]any
	// Fields are those that the patch sets or removes; see [FieldsOf].
	Fields *fieldpath.Set
	// Merge merges the content into an object, by the schema of the object.
	Merge func(obj map[string]any) (map[string]any, error)
}

// Result is a change of a patched object.
type Result struct {
	// Object is the new content. It still has the managers of the live object.
	Object *unstructured.Unstructured
	// Undo takes back the new patch. Pending also takes back the previous one. The caller stores Pending before the
	// write, because it is right whether or not the write arrives.
	Undo, Pending *Undo

	manager       string
	patchedFields *fieldpath.Set
	// returned are the fields that go back to their former managers.
	returned []Field
}

// errAmbiguous is the error of a patch that would merge several items into one.
var errAmbiguous = errors.New("a patched list item, such as an environment variable, occurs twice in the object, so the patch could " +
	"not be reverted. Remove the duplicate from the object first")

// Change computes a live object with the next patch of a field manager in the place of its previous one. previous is
// nil for the first patch, and the zero Patch only takes back the previous one.
func Change(live *unstructured.Unstructured, manager string, previous *Undo, next Patch) (Result, error) {
	r := Result{
		manager:       manager,
		patchedFields: cmp.Or(next.Fields, fieldpath.NewSet()),
		Undo:          &Undo{UID: live.GetUID()},
	}

	// base is the live object without the previous patch, and restored are the fields that this has reset.
	base, restored, err := restore(live, manager, previous)
	if err != nil {
		return r, err
	}

	// Note what each field was without any patch of this manager, so that the next patch can be taken back, too.
	for path := range r.patchedFields.All() {
		if fields.IsAmbiguous(base.Object, path) {
			return r, errAmbiguous
		}
		field, err := capture(base, path)
		if err != nil {
			return r, err
		}
		asked, _ := fields.At(next.Content, path)
		field.Removes = asked == nil
		r.Undo.Fields = append(r.Undo.Fields, field)
	}

	// The fields that only the previous patch had go back to their former managers.
	r.returned = slices.DeleteFunc(restored, func(old Field) bool {
		return slices.ContainsFunc(r.Undo.Fields, func(field Field) bool { return slices.Equal(field.Path, old.Path) })
	})

	if next.Content != nil {
		base.Object, err = next.ApplyTo(base.Object)
		if err != nil {
			return r, err
		}
	}

	r.Pending = &Undo{UID: r.Undo.UID, Fields: slices.Concat(r.returned, r.Undo.Fields)}
	r.Object = base
	// restore has changed the managers for capture. The new ones come from [Result.Managers], after the write.
	r.Object.SetManagedFields(live.GetManagedFields())
	return r, nil
}

// ApplyTo returns an object with the patch.
func (p Patch) ApplyTo(obj map[string]any) (map[string]any, error) {
	merged, err := p.Merge(obj)
	if err != nil {
		return nil, err
	}

	// The merge can share maps with its inputs, and the loop changes the result in place.
	merged = runtime.DeepCopyJSON(merged)
	for path := range p.Fields.All() {
		if asked, _ := fields.At(p.Content, path); asked == nil {
			fields.Remove(merged, path) // A null in the patch removes the field.
		}
		keepOrder(merged, obj, path)
	}
	return merged, nil
}

// keepOrder gives the lists on a path the order that they had before a merge. New items come last. The
// order of variables and init containers matters, and no restoration could bring it back.
func keepOrder(merged, before map[string]any, path fieldpath.Path) {
	for i, element := range path {
		if element.FieldName != nil {
			continue // Only an element that selects a list item has a list above it.
		}

		// An item is recognised by its keys, such as the name of a variable. In a set, it is recognised by its value.
		identity := func(item any) string {
			entries, _ := item.(map[string]any)
			if element.Key == nil {
				return fmt.Sprint(item)
			}
			var text strings.Builder
			for _, key := range *element.Key {
				fmt.Fprintf(&text, "%#v ", entries[key.Name])
			}
			return text.String()
		}

		was, _ := fields.At(before, path[:i])
		is, _ := fields.At(merged, path[:i])
		former, _ := was.([]any)
		items, _ := is.([]any)

		ordered := make([]any, 0, len(items))
		rest := slices.Clone(items)
		for _, old := range former {
			isOld := func(item any) bool { return identity(item) == identity(old) }
			if at := slices.IndexFunc(rest, isOld); at >= 0 {
				ordered = append(ordered, rest[at])
				rest = slices.Delete(rest, at, at+1)
			}
		}
		// items is the list inside of merged, so this reorders it in place.
		copy(items, append(ordered, rest...))
	}
}

// Managers returns the managers that an object should have after the write, from those that it has. The
// patch manages all of its fields, even unchanged and removed ones, so that other components notice them.
func (r Result) Managers(written *unstructured.Unstructured) (fieldmanager.Owners, error) {
	own := fieldmanager.Owner{Entry: fieldmanager.Entry{
		Manager:    r.manager,
		Operation:  metav1.ManagedFieldsOperationApply,
		APIVersion: written.GetAPIVersion(),
		FieldsType: "FieldsV1",
	}}
	others := fieldmanager.Read(written).Without(fieldmanager.Named(r.manager))
	return others.Give(append(formerOwners(r.returned), own.With(r.patchedFields))...)
}

// FieldsOf returns the fields that a patch sets or removes. leaves are all fields of its content that have no fields
// below them, and live is the patched object, which may be nil.
func FieldsOf(content map[string]any, leaves *fieldpath.Set, live map[string]any) *fieldpath.Set {
	values := fields.Filter(leaves, func(path fieldpath.Path) bool { return !isKey(path) })
	return fields.Filter(leaves.Difference(fields.Identity), func(path fieldpath.Path) bool {
		if isKey(path) {
			// A key, such as the name of a container, only leads to the other fields of its item. It counts if there
			// are none.
			return !fields.HasAtOrBelow(values, path[:len(path)-1])
		}

		// An empty map adds nothing to an existing one.
		asked, _ := fields.At(content, path)
		entries, isMap := asked.(map[string]any)
		isEmptyMap := isMap && len(entries) == 0
		existing, _ := fields.At(live, path)
		return !isEmptyMap || existing == nil
	})
}

// isKey reports whether a field identifies its list item, as "name" does in .containers[name="app"].name.
func isKey(path fieldpath.Path) bool {
	if len(path) < 2 {
		return false
	}

	item := path[len(path)-2]
	field := path[len(path)-1]
	if item.Key == nil || field.FieldName == nil {
		return false
	}
	return slices.ContainsFunc(*item.Key, func(key value.Field) bool { return key.Name == *field.FieldName })
}

// Overlap returns the fields of a patch that the patches of others set, too. That includes the content of a removed
// map.
func Overlap(own, others *fieldpath.Set) *fieldpath.Set {
	leaves := others.Leaves()
	return fields.Filter(own, func(path fieldpath.Path) bool {
		// The others set or remove a whole map or list around the field.
		for end := 1; end < len(path); end++ {
			if leaves.Has(path[:end]) {
				return true
			}
		}

		// They have the field, or one below it. A key is no conflict: two patches may both name the same container.
		return !isKey(path) && fields.HasAtOrBelow(leaves, path)
	})
}
