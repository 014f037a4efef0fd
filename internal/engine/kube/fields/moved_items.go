package fields

import (
	"strconv"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ItemKeys finds a field of a manifest in the live object, and the other way round, although the list items around it
// have moved. It matches items by the keys of the schema. In a list without keys, it goes by position, as the zero
// value does in every list.
type ItemKeys struct {
	// Manifest and Live are all fields of the two objects, whose paths have the keys.
	Manifest, Live *fieldpath.Set
}

// InLive is [Translate] for a JSON pointer into the manifest.
func (k ItemKeys) InLive(pointer string, manifest, live map[string]any) (translated string, hasItems bool) {
	return Translate(pointer, pathTo(pointer, manifest, k.Manifest), live)
}

// InManifest is [Translate] for a JSON pointer into the live object.
func (k ItemKeys) InManifest(pointer string, manifest, live map[string]any) (translated string, hasItems bool) {
	return Translate(pointer, pathTo(pointer, live, k.Live), manifest)
}

// Translate returns a JSON pointer with the indexes that the list items around its value have in another state of the
// object. path leads to the same value as pointer. hasItems is false if the other state lacks one of these items,
// which then keeps its index. The value itself need not exist there, and keeps its index if it is an item.
func Translate(pointer string, path fieldpath.Path, other any) (translated string, hasItems bool) {
	tokens := strings.Split(pointer, "/")[1:]

	hasItems = true
	for i, token := range tokens {
		if isItemAround := i < len(path)-1 && path[i].FieldName == nil; isItemAround {
			index := indexOf(jsonvalue.Items(other), path[i])
			hasItems = hasItems && index >= 0
			if hasItems {
				token = strconv.Itoa(index)
			}
		}

		other, _ = jsonvalue.ValueAt(other, "/"+token)
		translated += "/" + token
	}
	return translated, hasItems
}

// pathTo returns the path for a JSON pointer to an existing value. all are the fields of content, and may be nil.
func pathTo(pointer string, content any, all *fieldpath.Set) fieldpath.Path {
	if all == nil {
		all = fieldpath.NewSet()
	}

	var path fieldpath.Path
	for _, token := range strings.Split(pointer, "/")[1:] {
		element := fieldpath.FieldNameElement(jsonvalue.Unescape(token))
		if list, isList := content.([]any); isList {
			index, _ := strconv.Atoi(token) // The value exists, so the token is an index of this list.
			element = elementOf(list, index, all)
		}

		path = append(path, element)
		all = all.WithPrefix(element)
		content, _ = jsonvalue.ValueAt(content, "/"+token)
	}
	return path
}

// elementOf returns the path element for an item of a list: its key among the list's fields, or else its index.
func elementOf(list []any, index int, ofList *fieldpath.Set) fieldpath.PathElement {
	for element := range ofList.Members.All() {
		// A port without a protocol also has the key of its UDP twin. indexOf tells them apart.
		if isItem(list[index], element) && indexOf(list, element) == index {
			return element
		}
	}
	return fieldpath.IndexElement(index)
}
