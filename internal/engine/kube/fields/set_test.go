package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestHowAPathRelatesToAField(t *testing.T) {
	field := PathOf("/spec/a/b")
	type relation struct{ HasAtOrBelow, Overlaps, IsBelow bool }
	for name, c := range map[string]struct {
		pointer string
		want    relation
	}{
		"the field itself":        {"/spec/a/b", relation{true, true, true}},
		"the map around it":       {"/spec/a", relation{true, true, false}},
		"a part of it":            {"/spec/a/b/c", relation{false, true, true}},
		"its sibling":             {"/spec/a/c", relation{}},
		"its name in another map": {"/status/a/b", relation{}},
		"its name at the top":     {"/spec/spec", relation{}},
	} {
		set := fieldpath.NewSet(field)
		path := PathOf(c.pointer)
		got := relation{HasAtOrBelow(set, path), Overlaps(set, path), IsBelow(path, field)}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestFilter(t *testing.T) {
	got := Filter(Identity, func(path fieldpath.Path) bool { return len(path) == 1 })
	if !got.Equals(fieldpath.NewSet(PathOf("/apiVersion"), PathOf("/kind"))) {
		t.Errorf("got %s", got)
	}
}
