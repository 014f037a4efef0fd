package fields

import (
	"maps"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Additions returns the entries that a live list or map has besides those of an applied one, such as a rule that a
// controller has appended. added is nil for none. ok is false if an applied entry is missing or has changed.
func Additions(applied, live any) (added any, ok bool) { return additions(applied, live, false) }

// additions does the work of [Additions]. Unless a list is unordered, an entry before an applied one is a
// change, because it can take precedence.
func additions(applied, live any, unordered bool) (any, bool) {
	switch has := live.(type) {
	case map[string]any:
		asked, isMap := applied.(map[string]any)
		if !isMap {
			return nil, false // Somebody has put a map in the place of another value.
		}
		return addedKeys(asked, has)
	case []any:
		asked, isList := applied.([]any)
		// Take the applied entries out of the live list, one by one. What remains was added.
		rest := slices.Clone(has)
		for _, entry := range asked {
			i := slices.IndexFunc(rest, func(other any) bool { return covers(other, entry) })
			missing := i < 0
			preceded := i > 0 && !unordered
			if missing || preceded {
				return nil, false
			}
			rest = slices.Delete(rest, i, i+1)
		}

		// If the applied value was no list, somebody has put one in its place. That is a change, and no addition.
		if len(rest) == 0 {
			return nil, isList
		}
		return rest, isList
	}

	// The live value is a scalar, or is missing. So nothing was added, but it may have changed.
	return nil, covers(live, applied)
}

// addedKeys is [Additions] for maps. The result has the keys that only the live map has, and the additions below the
// other keys.
func addedKeys(applied, live map[string]any) (any, bool) {
	added := maps.Clone(live)
	for key, value := range applied {
		if value == nil {
			continue // A null asks for nothing, so a live value counts as added.
		}

		// All expressions of a selector must match, so their order does not matter.
		unordered := key == "matchExpressions"
		more, ok := additions(value, live[key], unordered)
		if !ok {
			return nil, false
		}
		added[key] = more
		if more == nil {
			delete(added, key)
		}
	}

	if len(added) == 0 {
		return nil, true
	}
	return added, true
}

// WithoutAppended returns a result of [Additions] without the entries that were appended to applied lists, and
// whether it had any. The keys that were added to maps remain. It is for a value that the web page of Argo CD has
// written: a list entry from there is a person's edit, and so is drift.
func WithoutAppended(applied, added any) (rest any, found bool) {
	if applied == nil {
		return added, false // The whole value was added, even if it is a list.
	}
	more, isMap := added.(map[string]any)
	if !isMap {
		return nil, added != nil // The applied value is a list, or has no additions.
	}

	asked, _ := applied.(map[string]any)
	keys := map[string]any{}
	for key, value := range more {
		kept, appended := WithoutAppended(asked[key], value)
		// A key is dropped if it had appended entries, and nothing else remains. A key that was added as null stays.
		if kept != nil || !appended {
			keys[key] = kept
		}
		found = found || appended
	}
	if len(keys) == 0 {
		return nil, found
	}
	return keys, found
}

// covers reports whether a live value has all that an applied one asks for. Its maps may have further keys, such as
// defaults. Empty strings, maps and lists may be missing, because the API server omits them.
func covers(live, applied any) bool {
	switch asked := applied.(type) {
	case nil:
		return true // A null asks for nothing.
	case map[string]any:
		has, _ := live.(map[string]any)
		for key, value := range asked {
			if !covers(has[key], value) {
				return false
			}
		}
		return true
	case []any:
		has, _ := live.([]any)
		return slices.EqualFunc(has, asked, covers)
	}
	omitted := live == nil && applied == ""
	return live == applied || omitted
}

// Extend returns a list or map of a manifest with the result of [Additions]. The manifest wins where both
// have a key, and entries that it has are not repeated.
func Extend(asked, added any) any {
	if asked == nil {
		return added
	}

	switch more := added.(type) {
	case map[string]any:
		if own, ok := asked.(map[string]any); ok {
			all := maps.Clone(own)
			for key, value := range more {
				all[key] = Extend(own[key], value)
			}
			return all
		}
	case []any:
		if own, ok := asked.([]any); ok {
			isInManifest := func(entry any) bool {
				return slices.ContainsFunc(own, func(other any) bool { return covers(entry, other) })
			}
			return slices.Concat(own, slices.DeleteFunc(slices.Clone(more), isInManifest))
		}
	}

	// Nothing was added, or the manifest has a scalar or a value of another type, which wins.
	return asked
}

// Addition is what others have added to a list or map that the API server only replaces as a whole.
type Addition struct {
	Path fieldpath.Path
	// Applied is the value as it was last applied.
	Applied any
	// Entries is the result of [Additions].
	Entries any
	// Keys are those that were added to the maps inside the value.
	Keys AddedKeys
	// Contested means that others have also changed an applied part of the value.
	Contested bool
	// AppendedByHand means that the live value also has list entries of people, which Entries lacks.
	AppendedByHand bool
}

// PutAdditions extends the lists and maps of a manifest, in place.
func PutAdditions(content map[string]any, all []Addition) {
	for _, addition := range all {
		asked, _ := At(content, addition.Path)
		// The result is nil if the manifest no longer has the value, and others have added no entries.
		if extended := Extend(addition.Keys.AddTo(asked), addition.Entries); extended != nil {
			Put(content, addition.Path, extended)
		}
	}
}
