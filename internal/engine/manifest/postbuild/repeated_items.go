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
	empty, _ := parseMergePatch(object.Document{Text: []byte("{kind: Any, metadata: {name: any}}")}) // The text is valid.
	unpatched, err := merge(before, empty, true)
	if err != nil {
		return dropped // Nothing tells the two cases apart, so name all items.
	}
	lostWithoutPatch := lostRepetitions("", before, unpatched)
	return slices.DeleteFunc(dropped, func(item string) bool { return !slices.Contains(lostWithoutPatch, item) })
}

// lostRepetitions names the list items that after lacks, although it still has an item with their merge key.
// path is the place of both values in their object, as in ".spec.containers[0]".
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
			remaining := has[key]
			equalsItem := func(other any) bool { return reflect.DeepEqual(item, other) }

			// The order matters: of two items with one key, the one that has stayed must not count as lost.
			switch {
			case key == "", len(remaining) == 0, slices.ContainsFunc(remaining, equalsItem):
				// The item has no merge key, was removed together with its key, or is still there.
			case len(remaining) < len(had[key]):
				// Two ports had the same containerPort, for example, and only the other one is left.
				lost = append(lost, at+nameRemark(item))
			default:
				// The item has changed. It may have lost an item itself, as a container can lose a port.
				lost = append(lost, lostRepetitions(at, item, remaining[0])...)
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
	// "name" comes last, because ports and volume mounts have a name, too, but are merged by another field.
	for _, name := range []string{
		"containerPort", "port", "mountPath", "devicePath", "ip", "topologyKey", "uid", "name",
	} {
		if fields[name] != nil {
			return object.LeafText(fields[name])
		}
	}
	return ""
}

// nameRemark returns the name of a list item for a message, as in " (http)"; empty if it has none.
func nameRemark(item any) string {
	if fields, _ := item.(map[string]any); fields["name"] != nil {
		return " (" + object.LeafText(fields["name"]) + ")"
	}
	return ""
}
