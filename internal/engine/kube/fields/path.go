package fields

import (
	"slices"
	"strconv"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// At returns the value at a path, and whether there is one.
func At(content any, path fieldpath.Path) (any, bool) {
	for _, element := range path {
		switch {
		case element.FieldName != nil:
			fields, _ := content.(map[string]any)
			item, ok := fields[*element.FieldName]
			if !ok {
				return nil, false
			}
			content = item
		default:
			item, ok := itemAt(content, element)
			if !ok {
				return nil, false
			}
			content = item
		}
	}
	return content, true
}

// IsSet reports whether there is a value at a path. A null asks for nothing, and so does not count.
func IsSet(content any, path fieldpath.Path) bool {
	found, _ := At(content, path)
	return found != nil
}

// PointerTo returns the JSON pointer to the value at a path, and whether there is one.
func PointerTo(content any, path fieldpath.Path) (pointer string, exists bool) {
	for i, element := range path {
		if element.FieldName != nil {
			pointer += "/" + jsonvalue.Escape(*element.FieldName)
		} else {
			pointer += "/" + strconv.Itoa(indexOf(jsonvalue.Items(content), element))
		}

		content, exists = At(content, path[i:i+1])
		if !exists {
			return "", false
		}
	}
	return pointer, true
}

// itemAt returns the item of a list that a path element selects, and whether there is one.
func itemAt(content any, element fieldpath.PathElement) (any, bool) {
	list, _ := content.([]any)
	if i := indexOf(list, element); i >= 0 {
		return list[i], true
	}
	return nil, false
}

// indexOf returns the index of the item that a path element selects by index, by value or by key; -1 if there is none.
func indexOf(list []any, element fieldpath.PathElement) int {
	if element.Key != nil {
		// Prefer an item that has all parts of the key. Otherwise, a port without a protocol would be taken for the
		// UDP port with the same number.
		if i := slices.IndexFunc(list, func(item any) bool { return hasWholeKey(item, *element.Key) }); i >= 0 {
			return i
		}
	}

	for i, item := range list {
		hasIndex := element.Index != nil && *element.Index == i
		if hasIndex || isItem(item, element) {
			return i
		}
	}
	return -1
}

// isItem reports whether a path element selects a list item: by value, as in a set of finalizers, or by key, as
// in a list of containers. [diff.Reveal] unwraps the values that [diff.Privacy.Cover] has made unprintable.
func isItem(item any, element fieldpath.PathElement) bool {
	if element.Value != nil && value.Equals(*element.Value, value.NewValueInterface(diff.Reveal(item))) {
		return true
	}
	return element.Key != nil && hasKey(item, *element.Key)
}

// IsAmbiguous reports whether a path leads through a list that has several items with its key, such as two environment
// variables with one name.
func IsAmbiguous(content any, path fieldpath.Path) bool {
	for i, element := range path {
		found, _ := At(content, path[:i])
		list, _ := found.([]any)
		first := indexOf(list, element)
		matches := func(item any) bool { return isItem(item, element) }
		if first >= 0 && slices.ContainsFunc(list[first+1:], matches) {
			return true
		}
	}
	return false
}

// Put sets the value at a path. It adds missing maps on the way, but does nothing if a list item is missing.
func Put(content map[string]any, path fieldpath.Path, to any) {
	above := path[:len(path)-1]
	last := path[len(path)-1]
	parent, _ := At(content, above)

	switch container := parent.(type) {
	case map[string]any:
		if last.FieldName != nil {
			container[*last.FieldName] = to
		}
	case []any:
		if i := indexOf(container, last); i >= 0 {
			container[i] = to
		}
	case nil:
		if last.FieldName != nil {
			// The parent is missing, so add it as a map with this field.
			Put(content, above, map[string]any{*last.FieldName: to})
		}
	}
}

// Remove removes the value at a path, if there is one.
func Remove(content map[string]any, path fieldpath.Path) {
	above := path[:len(path)-1]
	last := path[len(path)-1]
	parent, _ := At(content, above)
	switch container := parent.(type) {
	case map[string]any:
		if last.FieldName != nil {
			delete(container, *last.FieldName)
		}
	case []any:
		if i := indexOf(container, last); i >= 0 {
			// The shorter list must replace the former one in its parent.
			Put(content, above, slices.Delete(container, i, i+1))
		}
	}
}

// hasKey reports whether a list item has the values of a key. A part of the key that the item
// lacks matches, because it stands for a default, such as the protocol of a port.
func hasKey(item any, key value.FieldList) bool {
	fields, ok := item.(map[string]any)
	if !ok {
		return false
	}

	for _, part := range key {
		// The item's value may be a secret that is wrapped against printing, so unwrap it for the comparison.
		has, found := keyPart(fields, part.Name)
		if found && !value.Equals(part.Value, value.NewValueInterface(diff.Reveal(has))) {
			return false
		}
	}
	return true
}

// hasWholeKey is like [hasKey], but the item must have each part of the key.
func hasWholeKey(item any, key value.FieldList) bool {
	fields, _ := item.(map[string]any)
	isMissing := func(part value.Field) bool {
		has, _ := keyPart(fields, part.Name)
		return has == nil
	}
	return hasKey(item, key) && !slices.ContainsFunc(key, isMissing)
}

// keyPart returns a field of a list item that belongs to its key. An empty protocol counts as missing.
func keyPart(item map[string]any, name string) (_ any, found bool) {
	part, found := item[name]
	if name == object.ProtocolField && object.IsEmptyProtocol(part) {
		return nil, false
	}
	return part, found
}
