package fields

import (
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Identity are the fields that only say which object a manifest is about. Don't change the set.
var Identity = fieldpath.NewSet(PathOf("/apiVersion"), PathOf("/kind"), PathOf("/metadata/name"), PathOf("/metadata/namespace"))

// HasAtOrBelow reports whether a set has a path, or a field below it.
func HasAtOrBelow(set *fieldpath.Set, path fieldpath.Path) bool {
	// Descend to the fields of the map or list that contains the last element.
	for _, element := range path[:len(path)-1] {
		set = set.WithPrefix(element)
	}

	last := path[len(path)-1]
	return set.Members.Has(last) || !set.WithPrefix(last).Empty()
}

// Filter returns the fields of a set that meet a condition.
func Filter(set *fieldpath.Set, condition func(fieldpath.Path) bool) *fieldpath.Set {
	found := fieldpath.NewSet()
	set.Iterate(func(path fieldpath.Path) {
		if condition(path) {
			found.Insert(path.Copy())
		}
	})
	return found
}

// IsBelow reports whether a path is another one, or continues it.
func IsBelow(path, outer fieldpath.Path) bool {
	return len(path) >= len(outer) && path[:len(outer)].Equals(outer)
}

// Sibling returns the path of another field in the same map.
func Sibling(path fieldpath.Path, name string) fieldpath.Path {
	return append(path[:len(path)-1].Copy(), fieldpath.PathElement{FieldName: &name})
}

// PathOf returns the path for a JSON pointer that leads through maps only.
func PathOf(pointer string) fieldpath.Path {
	var path fieldpath.Path
	for _, token := range strings.Split(pointer, "/")[1:] {
		path = append(path, fieldpath.PathElement{FieldName: new(jsonvalue.Unescape(token))})
	}
	return path
}

// Overlaps reports whether a set has a path, a field below it, or a leaf above it.
func Overlaps(set *fieldpath.Set, path fieldpath.Path) bool {
	for _, element := range path {
		below := set.WithPrefix(element)
		if below.Empty() {
			// The set has nothing deeper, so it overlaps only if it has this element as a leaf.
			return set.Members.Has(element)
		}
		set = below
	}
	return true
}
