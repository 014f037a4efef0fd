package fields

import (
	"maps"
	"reflect"
	"slices"
)

// Without returns a live value without the keys and entries that others have added. A repair of drift keeps these,
// so a plan must not show them as removed.
func (a Addition) Without(live any) any {
	withoutKeys := a.Keys.removeFrom(live)
	return withoutEntries(withoutKeys, a.Applied, a.Entries)
}

// removeFrom returns a copy of a live value without the added keys. It must be the value that [KeysInItems] has read.
func (k AddedKeys) removeFrom(live any) any {
	switch has := live.(type) {
	case map[string]any:
		// with is the applied value with the added keys, and without is the same value without them.
		without, _ := k.without.(map[string]any)
		with, _ := k.with.(map[string]any)
		rest := maps.Clone(has)
		for key, value := range with {
			switch {
			case value == nil: // A null adds nothing.
			case has[key] == nil: // Somebody has removed an applied key, so nothing was added below it.
			case without[key] == nil: // Others have added the whole key.
				delete(rest, key)
			default: // The key is in the manifest, but others may have added keys below it.
				rest[key] = AddedKeys{without: without[key], with: value}.removeFrom(has[key])
			}
		}
		return rest
	case []any:
		without, _ := k.without.([]any)
		with, _ := k.with.([]any)
		rest := slices.Clone(has)
		// Keys were only collected from the items that still have all applied values. i is the applied index.
		for i, j := range intactItems(without, has) {
			rest[j] = AddedKeys{without: without[i], with: with[i]}.removeFrom(has[j])
		}
		return rest
	}
	return live
}

// withoutEntries returns a copy of a live value without the map keys and list entries that others have added to
// the applied value. entries is the result of [Additions].
func withoutEntries(live, applied, entries any) any {
	switch added := entries.(type) {
	case map[string]any:
		has, isMap := live.(map[string]any)
		if !isMap {
			return live // Somebody has replaced the map, and its added entries with it.
		}

		asked, _ := applied.(map[string]any)
		rest := maps.Clone(has)
		for key, value := range added {
			if asked[key] == nil {
				delete(rest, key) // Others have added the whole key.
			} else {
				rest[key] = withoutEntries(has[key], asked[key], value)
			}
		}
		return rest
	case []any:
		has, _ := live.([]any)
		rest := slices.Clone(has)
		for _, entry := range added {
			// An appended entry can equal one of the manifest, which must stay. So remove only the last match.
			for i, item := range slices.Backward(rest) {
				if reflect.DeepEqual(item, entry) {
					rest = slices.Delete(rest, i, i+1)
					break
				}
			}
		}
		return rest
	}
	return live
}
