package fields

import (
	"reflect"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// ForeignKeys are the keys of others in the list items that an update changes. Paths have the index with which an
// item was last applied, because its name can be a secret.
type ForeignKeys struct{ Kept, Removed *fieldpath.Set }

// ForeignKeysOf says what [PutAdditions] does with the keys in the items that a manifest changes. If the
// update repairs a list, all of its items count.
func ForeignKeysOf(manifest map[string]any, all []Addition) ForeignKeys {
	found := ForeignKeys{fieldpath.NewSet(), fieldpath.NewSet()}
	for _, addition := range all {
		applied := addition.Applied
		if addition.Contested {
			applied = nil
		}
		asked, _ := At(manifest, addition.Path)
		if !addition.Keys.ignored {
			found.collect(addition.Path, addition.Keys, applied, asked)
		}
	}
	return found
}

// collect adds the keys below a path. applied is nil inside a changed item, where all keys count.
func (f ForeignKeys) collect(at fieldpath.Path, k AddedKeys, applied, manifest any) {
	if items, isList := manifest.([]any); isList {
		f.collectItems(at, k, applied, items)
		return
	}
	with, _ := k.with.(map[string]any)
	without, _ := k.without.(map[string]any)
	before, _ := applied.(map[string]any)
	asked, stays := manifest.(map[string]any)
	for key, value := range with {
		path := append(at.Copy(), fieldpath.PathElement{FieldName: &key})
		switch {
		case value == nil:
		case without[key] != nil, asked[key] != nil:
			f.collect(path, AddedKeys{without: without[key], with: value}, before[key], asked[key])
		case stays && !k.isRemovedBy(asked, key):
			f.Kept.Insert(path)
		default:
			f.Removed.Insert(path)
		}
	}
}

func (f ForeignKeys) collectItems(at fieldpath.Path, k AddedKeys, applied any, items []any) {
	with, _ := k.with.([]any)
	without, _ := k.without.([]any)
	before, _ := applied.([]any)
	if len(without) != len(with) {
		return // The manifest replaces a list that was added as a whole.
	}
	successors := map[int]any{}
	for i, j := range matchItems(items, without, with) {
		successors[j] = items[i]
	}
	for j, former := range without {
		item, matched := successors[j]
		same := j < len(before) && reflect.DeepEqual(before[j], item)
		changes := matched && !same
		// Without a name, an item with another value looks like a new one.
		mayChange := !matched && nameOf(former) == "" && len(successors) < len(items)
		if changes || mayChange {
			path := append(at.Copy(), fieldpath.PathElement{Index: &j})
			f.collect(path, AddedKeys{without: former, with: with[j]}, nil, item)
		}
	}
}
