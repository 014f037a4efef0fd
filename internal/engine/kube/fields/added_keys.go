package fields

import (
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
)

// AddedKeys are the keys that others have added to the maps inside a value, such as a weight that a controller adds to
// an item of a list of routes. An update keeps them. The zero value has none.
type AddedKeys struct {
	// without and with are the value without the keys and with them. Their lists have the same items.
	without, with any
	// ignored means that ignore_fields leaves the keys to others, whatever the manifest says.
	ignored bool
}

// IsEmpty reports whether there are no keys.
func (k AddedKeys) IsEmpty() bool { return reflect.DeepEqual(k.without, k.with) }

// KeysInItems returns the keys that the list items in a live value have besides the applied ones. It leaves out
// pod templates, and items with a changed value, because their further keys may belong to that change.
func KeysInItems(applied, live any) AddedKeys {
	return AddedKeys{without: applied, with: withKeys(applied, live, false)}
}

// withKeys returns an applied value together with the keys that the live value has added inside of list items.
// inItem says that the value is, or is part of, a list item.
func withKeys(applied, live any, inItem bool) any {
	switch asked := applied.(type) {
	case map[string]any:
		has, _ := live.(map[string]any)
		all := maps.Clone(asked)
		for key, value := range has {
			switch {
			case isAboutPods(has, key): // An addition to a pod template can run code, so it is drift, and is not kept.
			case asked[key] != nil:
				// The manifest has the key, but others may have added keys below it.
				all[key] = withKeys(asked[key], value, inItem)
			case inItem && !holdsPods(value):
				// Others have added the key, and its value contains no pod template either. Outside of list items,
				// [Additions] finds such keys.
				all[key] = value
			}
		}
		return all
	case []any:
		has, _ := live.([]any)
		all := slices.Clone(asked)
		for i, j := range intactItems(asked, has) {
			all[i] = withKeys(asked[i], has[j], true)
		}
		return all
	}
	return applied
}

// intactItems finds the applied items that still have all their values in a live list. It returns their live indexes
// by their applied ones.
func intactItems(applied, live []any) map[int]int {
	allInPlace := len(live) >= len(applied) && contains(live[:len(applied)], applied)
	if !allInPlace {
		// Others have moved, changed or removed an item.
		pairs := matchItems(applied, live, live)
		maps.DeleteFunc(pairs, func(i, j int) bool { return !contains(live[j], applied[i]) })
		return pairs
	}

	pairs := map[int]int{}
	for i := range applied {
		pairs[i] = i
	}
	return pairs
}

// IgnoredKeys returns the keys of a live value that ignore_fields leaves to others. masked is a copy of that value, in
// which these keys have [IgnoredMask].
func IgnoredKeys(masked, live any) AddedKeys {
	return AddedKeys{without: withoutMasked(masked), with: live, ignored: true}
}

// withoutMasked removes the keys that have [IgnoredMask], and the maps that have no others.
func withoutMasked(masked any) any {
	switch value := masked.(type) {
	case map[string]any:
		rest := map[string]any{}
		for key, child := range value {
			if !isAllMasked(child) {
				rest[key] = withoutMasked(child)
			}
		}
		return rest
	case []any:
		rest := make([]any, len(value))
		for i, item := range value {
			rest[i] = withoutMasked(item)
		}
		return rest
	}
	return masked
}

// isAllMasked reports whether a value is [IgnoredMask], or a non-empty map of nothing but such values.
func isAllMasked(value any) bool {
	content, _ := value.(map[string]any)
	for _, child := range content {
		if !isAllMasked(child) {
			return false
		}
	}
	return len(content) > 0 || value == IgnoredMask
}

// AddTo returns a value of a manifest with the keys. The manifest wins where it has such a key. The keys of
// an item or a map that has left the manifest leave with it.
func (k AddedKeys) AddTo(manifest any) any {
	switch asked := manifest.(type) {
	case map[string]any:
		without, _ := k.without.(map[string]any)
		with, _ := k.with.(map[string]any)
		all := maps.Clone(asked)
		for key, value := range with {
			// If without has the key, it came from the former manifest, and leaves with it. A null adds nothing.
			addedByOthers := without[key] == nil && value != nil
			if asked[key] != nil {
				// The manifest has the key, but others may have added keys below it.
				all[key] = AddedKeys{without[key], value, k.ignored}.AddTo(asked[key])
			} else if addedByOthers && !k.isRemovedBy(asked, key) {
				all[key] = runtime.DeepCopyJSONValue(value)
			}
		}
		return all
	case []any:
		without, _ := k.without.([]any)
		with, _ := k.with.([]any)
		if len(without) != len(with) {
			return manifest // Others have added the whole list. Now the manifest has one, too, which wins.
		}
		all := slices.Clone(asked)
		// The keys follow their item, even if the manifest has moved it from the index j to i.
		for i, j := range matchItems(asked, without, with) {
			all[i] = AddedKeys{without[j], with[j], k.ignored}.AddTo(asked[i])
		}
		return all
	}
	return manifest
}

// isRemovedBy reports whether the user removes an added key, by setting it to null in a map of the manifest.
// Templates also write null by accident, so a null that the last apply already had removes nothing. Neither does a null
// for a key that ignore_fields leaves to others.
func (k AddedKeys) isRemovedBy(manifest map[string]any, key string) bool {
	applied, _ := k.without.(map[string]any)
	_, had := applied[key]
	value, has := manifest[key]
	isNewNull := has && value == nil && !had
	return isNewNull && !k.ignored
}
