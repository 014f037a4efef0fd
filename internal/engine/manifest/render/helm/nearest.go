package helm

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// nearestKey returns the path in the defaults that was probably meant; nil if none is close. That is a
// similar key in the same map, or else the same key in another one.
func nearestKey(defaults map[string]any, path jsonvalue.Path) jsonvalue.Path {
	parent := path[:len(path)-1]
	key := path[len(path)-1]
	content, _ := jsonvalue.ValueAt(defaults, parent.Pointer())
	siblings, _ := content.(map[string]any)
	if sibling := phrase.Nearest(key, slices.Collect(maps.Keys(siblings))); sibling != "" {
		return append(slices.Clip(parent), sibling)
	}
	return movedKey(defaults, path)
}

// movedKey returns the place of a key that has moved into or out of other maps. It is nil if several
// places are equally close.
func movedKey(defaults map[string]any, path jsonvalue.Path) jsonvalue.Path {
	var places []jsonvalue.Path
	for _, place := range placesOf(defaults, path[len(path)-1], nil) {
		// For example, image.tag may have become server.image.tag, or the reverse.
		if containsInOrder(place, path) || containsInOrder(path, place) {
			places = append(places, place)
		}
	}

	distance := func(place jsonvalue.Path) int { return max(len(place)-len(path), len(path)-len(place)) }
	slices.SortFunc(places, func(a, b jsonvalue.Path) int { return cmp.Compare(distance(a), distance(b)) })
	isAmbiguous := len(places) > 1 && distance(places[0]) == distance(places[1])
	if len(places) == 0 || isAmbiguous {
		return nil
	}
	return places[0]
}

// placesOf returns the paths that end in a key, without those inside of lists.
func placesOf(values map[string]any, key string, at jsonvalue.Path) []jsonvalue.Path {
	var places []jsonvalue.Path
	for name, value := range values {
		path := append(slices.Clip(at), name)
		if name == key {
			places = append(places, path)
		}
		inner, _ := value.(map[string]any)
		places = append(places, placesOf(inner, key, path)...)
	}
	return places
}

// containsInOrder reports whether a path has all keys of another one, in their order.
func containsInOrder(path, steps jsonvalue.Path) bool {
	for _, key := range path {
		if len(steps) > 0 && steps[0] == key {
			steps = steps[1:]
		}
	}
	return len(steps) == 0
}
