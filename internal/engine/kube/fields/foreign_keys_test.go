package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestForeignKeysOfChangedItems(t *testing.T) {
	for name, c := range map[string]struct{ applied, live, next, kept, removed string }{
		"a named item changes":                {"[{name: a, v: 1}]", "[{name: a, v: 1, x: {z: 1}}]", "[{name: a, v: 2}]", ".l[0].x", ""},
		"an item gains a false":               {"[{k: a}]", "[{k: a, x: 1}]", "[{k: a, b: false}]", ".l[0].x", ""},
		"an item only moves":                  {"[{k: a}]", "[{k: a, x: 1}]", "[{k: b}, {k: a}]", "", ""},
		"an item leaves":                      {"[{k: a}, {k: b}]", "[{k: a, x: 1}, {k: b}]", "[{k: b}]", "", ""},
		"an item without a name changes":      {"[{k: a}]", "[{k: a, x: 1}]", "[{k: b}]", "", ".l[0].x"},
		"a null is new":                       {"[{k: a}]", "[{k: a, x: 1, z: 1}]", "[{k: a, x: null}]", ".l[0].z", ".l[0].x"},
		"a map leaves":                        {"[{name: a, m: {v: 1}}]", "[{name: a, m: {v: 1, x: 1}}]", "[{name: a}]", "", ".l[0].m.x"},
		"the manifest sets the key":           {"[{name: a}]", "[{name: a, x: 1}]", "[{name: a, x: 2}]", "", ""},
		"inner items count":                   {"[{name: a, l: [{k: a}]}]", "[{name: a, l: [{k: a, x: 1}]}]", "[{name: a, v: 1, l: [{k: a}]}]", ".l[0].l[0].x", ""},
		"a named item makes room for another": {"[{name: a}]", "[{name: a, x: 1}]", "[{name: b}]", "", ""},
		"only the neighbour changes":          {"[{k: a}, {k: b}]", "[{k: a, x: 1}, {k: b}]", "[{k: a}, {k: c}]", "", ""},
		"an added null is nothing":            {"[{name: a, v: 1}]", "[{name: a, v: 1, x: null}]", "[{name: a, v: 2}]", "", ""},
		"the manifest gains an added list":    {"[{name: a}]", "[{name: a, l: [{k: a}]}]", "[{name: a, l: [{k: a}]}]", "", ""},
	} {
		applied := fromYAML(t, c.applied)
		addition := Addition{Path: PathOf("/l"), Applied: applied, Keys: KeysInItems(applied, fromYAML(t, c.live))}
		got := ForeignKeysOf(map[string]any{"l": fromYAML(t, c.next)}, []Addition{addition})
		if diff := cmp.Diff([]string{c.kept, c.removed}, []string{got.Kept.String(), got.Removed.String()}); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestForeignKeysOfAnUnchangedManifest(t *testing.T) {
	applied := fromYAML(t, "[{k: a}]")
	live := fromYAML(t, "[{k: a, x: 1}]")
	for name, c := range map[string]struct {
		addition Addition
		kept     string
	}{
		"no item is written":          {Addition{Keys: KeysInItems(applied, live)}, ""},
		"the list is repaired":        {Addition{Keys: KeysInItems(applied, live), Contested: true}, ".l[0].x"},
		"the key is in ignore_fields": {Addition{Keys: IgnoredKeys(applied, live), Contested: true}, ""},
	} {
		c.addition.Path = PathOf("/l")
		c.addition.Applied = applied
		if got := ForeignKeysOf(map[string]any{"l": applied}, []Addition{c.addition}).Kept.String(); got != c.kept {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
