package patch

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// Applied returns the content of the patch that a manager has in a live object; nil if it has none. It
// leaves out the fields that others have set since. undo may be nil.
func Applied(live *unstructured.Unstructured, manager string, undo *Undo) (map[string]any, error) {
	if undo == nil || undo.UID != live.GetUID() {
		return nil, nil // The object was never patched, or has been recreated since.
	}

	own, err := fieldmanager.Read(live).Where(fieldmanager.Named(manager)).Fields()
	if err != nil {
		return nil, err
	}

	var paths []fieldpath.Path
	for _, field := range undo.Fields {
		path, err := field.path()
		if err != nil {
			return nil, err
		}
		_, exists := fields.At(live.Object, path)
		stillRemoved := field.Removes && !exists
		stillSet := !field.Removes && fields.HasAtOrBelow(own, path)
		if stillRemoved || stillSet {
			paths = append(paths, path)
		}
	}
	if len(paths) == 0 {
		return nil, nil
	}

	// Add the fields that say which object the patch is about. A cluster-scoped object has no namespace.
	for path := range fields.Identity.Leaves().All() {
		if _, exists := fields.At(live.Object, path); exists {
			paths = append(paths, path.Copy())
		}
	}
	content, _ := pick(live.Object, paths).(map[string]any)
	return content, nil
}

// pick returns a copy of the parts of a value that some paths lead to. A missing field is null, and a list
// item keeps its keys.
func pick(value any, paths []fieldpath.Path) any {
	if slices.ContainsFunc(paths, func(path fieldpath.Path) bool { return len(path) == 0 }) {
		return runtime.DeepCopyJSONValue(value) // A path ends here, and so selects the whole value.
	}
	if paths[0][0].FieldName == nil {
		// The paths continue with list items. They all lead into the same value, so the first one tells.
		list, _ := value.([]any)
		return pickItems(list, paths)
	}

	below := map[string][]fieldpath.Path{}
	for _, path := range paths {
		below[*path[0].FieldName] = append(below[*path[0].FieldName], path[1:])
	}

	entries, _ := value.(map[string]any)
	picked := map[string]any{}
	for name, rest := range below {
		picked[name] = pick(entries[name], rest)
	}
	return picked
}

// pickItems is [pick] for a list. It leaves out the items that no path leads to.
func pickItems(list []any, paths []fieldpath.Path) []any {
	picked := []any{}
	for _, item := range list {
		var rest []fieldpath.Path
		for _, path := range paths {
			if _, matches := fields.At([]any{item}, path[:1]); !matches {
				continue
			}
			rest = append(rest, path[1:])
			if path[0].Key != nil {
				// Without its keys, such as the name of a variable, the item could not be merged.
				for _, key := range *path[0].Key {
					rest = append(rest, fieldpath.MakePathOrDie(key.Name))
				}
			}
		}
		if len(rest) > 0 {
			picked = append(picked, pick(item, rest))
		}
	}
	return picked
}
