package postbuild

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// droppedByMerge names the list items that an object has lost in a merge, because another item has the same
// key. Kustomize removes them even from lists that the patch does not mention.
func droppedByMerge(before, after map[string]any) []string {
	dropped := lostRepetitions("", before, after)
	if len(dropped) == 0 {
		return nil
	}
	// An item that survives an empty patch was changed or removed on purpose.
	empty, _ := readMerge("{kind: Any, metadata: {name: any}}") // The text is valid.
	unpatched, err := merge(before, empty, true)
	if err != nil {
		return dropped
	}
	unasked := lostRepetitions("", before, unpatched)
	return slices.DeleteFunc(dropped, func(item string) bool { return !slices.Contains(unasked, item) })
}

// lostRepetitions names the list items that the second value lacks, although it still has their key.
func lostRepetitions(path string, before, after any) (lost []string) {
	switch was := before.(type) {
	case map[string]any:
		is, _ := after.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(was)) {
			lost = append(lost, lostRepetitions(path+"."+name, was[name], is[name])...)
		}
	case []any:
		is, _ := after.([]any)
		had := byMergeKey(was)
		has := byMergeKey(is)
		for i, item := range was {
			key := mergeKey(item)
			at := fmt.Sprintf("%s[%d]", path, i)
			kept := has[key]
			equalsItem := func(other any) bool { return reflect.DeepEqual(item, other) }
			switch {
			case key == "", len(kept) == 0, slices.ContainsFunc(kept, equalsItem):
			case len(kept) < len(had[key]):
				lost = append(lost, at+nameRemark(item))
			default:
				lost = append(lost, lostRepetitions(at, item, kept[0])...)
			}
		}
	}
	return lost
}

func byMergeKey(items []any) map[string][]any {
	groups := map[string][]any{}
	for _, item := range items {
		key := mergeKey(item)
		groups[key] = append(groups[key], item)
	}
	return groups
}

// mergeKey returns the value that identifies an item in the lists of built-in kinds; empty if it has none.
func mergeKey(item any) string {
	fields, _ := item.(map[string]any)
	for _, name := range []string{"containerPort", "port", "mountPath", "devicePath", "ip", "topologyKey", "uid", "name"} {
		if fields[name] != nil {
			return object.LeafText(fields[name])
		}
	}
	return ""
}

func nameRemark(item any) string {
	if fields, _ := item.(map[string]any); fields["name"] != nil {
		return " (" + object.LeafText(fields["name"]) + ")"
	}
	return ""
}
