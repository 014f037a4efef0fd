package fields

import (
	"reflect"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// ForeignKeys are the keys that others, such as controllers, have added to the list items that an update changes.
// The update keeps some and removes the rest, and the plan names both. Paths have the index with which an
// item was last applied, because its name can be a secret.
type ForeignKeys struct{ Kept, Removed *fieldpath.Set }

// ForeignKeysOf says what [PutAdditions] does with the keys in the items that a manifest changes.
func ForeignKeysOf(manifest map[string]any, all []Addition) ForeignKeys {
	found := ForeignKeys{fieldpath.NewSet(), fieldpath.NewSet()}
	for _, addition := range all {
		applied := addition.Applied
		if addition.Contested {
			// The list has drifted, and the update repairs it. So all of its items count as changed.
			applied = nil
		}

		asked, _ := At(manifest, addition.Path)
		if !addition.Keys.ignored { // Keys that the user leaves to others with ignore_fields are not named.
			found.collect(addition.Path, addition.Keys, applied, asked)
		}
	}
	return found
}

// collect sorts the added keys below a path into Kept and Removed. applied and manifest are the value at that path
// in the last and in the next apply. applied is nil inside a changed item, so that all items within it count.
func (f ForeignKeys) collect(at fieldpath.Path, k AddedKeys, applied, manifest any) {
	if items, isList := manifest.([]any); isList {
		f.collectItems(at, k, applied, items)
		return
	}

	// with is the applied map with the added keys, and without is the same map without them.
	with, _ := k.with.(map[string]any)
	without, _ := k.without.(map[string]any)
	before, _ := applied.(map[string]any)
	asked, stays := manifest.(map[string]any)
	for key, value := range with {
		path := append(at.Copy(), fieldpath.PathElement{FieldName: &key})
		switch {
		case value == nil: // A null adds nothing.
		case without[key] != nil, asked[key] != nil:
			// The former or the new manifest has this key, so only keys below it can be foreign.
			f.collect(path, AddedKeys{without: without[key], with: value}, before[key], asked[key])
		case stays && !k.isRemovedBy(asked, key):
			// The key is foreign. Its map is still in the manifest, which has no new null for the key.
			f.Kept.Insert(path)
		default:
			// The map leaves the manifest together with the key, or a new null removes the key.
			f.Removed.Insert(path)
		}
	}
}

// collectItems is [ForeignKeys.collect] for a list, whose items in the new manifest are given. It skips the items
// that stay as they are, and those that leave the manifest.
func (f ForeignKeys) collectItems(at fieldpath.Path, k AddedKeys, applied any, items []any) {
	// without has the items of the last apply, and with has the same items with the keys that others have added.
	with, _ := k.with.([]any)
	without, _ := k.without.([]any)
	before, _ := applied.([]any)
	if len(without) != len(with) {
		return // Others have added the whole list, so it has no applied items. The manifest's list replaces it.
	}

	// successors has the new form of each applied item that can be recognised, by its former index.
	successors := map[int]any{}
	for i, j := range matchItems(items, without, with) {
		successors[j] = items[i]
	}

	for j, former := range without {
		item, matched := successors[j]
		// before is empty if the list has drifted, or is inside a changed item. Then no item counts as the same.
		same := j < len(before) && reflect.DeepEqual(before[j], item)
		changes := matched && !same
		// Without a name, an item with another value looks like a new one. So if the manifest has a new item, it
		// may be this one, which then loses its keys.
		mayChange := !matched && nameOf(former) == "" && len(successors) < len(items)
		if changes || mayChange {
			path := append(at.Copy(), fieldpath.PathElement{Index: &j})
			f.collect(path, AddedKeys{without: former, with: with[j]}, nil, item)
		}
	}
}
