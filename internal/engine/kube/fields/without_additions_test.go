package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestAValueWithoutItsAdditions(t *testing.T) {
	for name, c := range map[string]struct{ applied, live, entries, want string }{
		"a key goes, and an appended item stays": {"[{name: a}]", "[{name: a, k: 1}, {name: b, k: 2}]", "null", "[{name: a}, {name: b, k: 2}]"},
		"an item has moved":                      {"[{name: a}]", "[{name: b}, {name: a, k: 1}]", "null", "[{name: b}, {name: a}]"},
		"a changed item keeps its keys":          {"[{v: 1}, {v: 2}]", "[{v: 1, k: 1}, {v: 3, k: 1}]", "null", "[{v: 1}, {v: 3, k: 1}]"},
		"a key of a map":                         {"{l: [a]}", "{l: [a, b], k: a}", "{k: a}", "{l: [a, b]}"},
		"an entry that repeats an applied one":   {"[a, b]", "[a, b, a]", "[a]", "[a, b]"},
		"a key in an inner map of an item":       {"[{name: a, m: {v: 1}}]", "[{name: a, m: {v: 1, k: 1}}]", "null", "[{name: a, m: {v: 1}}]"},
		"a false that a controller has dropped":  {"[{name: a, b: false}]", "[{name: a, k: 1}]", "null", "[{name: a}]"},
		"an applied null":                        {"[{name: a, k: null}]", "[{name: a, k: null}]", "null", "[{name: a, k: null}]"},
		"an entry of an inner list":              {"{l: [a]}", "{l: [a, x]}", "{l: [x]}", "{l: [a]}"},
		"an entry before another one":            {"[a]", "[a, x, z]", "[x]", "[a, z]"},
		"a text has replaced the map":            {"{a: 1}", "text", "{k: a}", "text"},
		"a value for a null outside of items":    {"{k: null}", "{k: a}", "null", "{k: a}"},
	} {
		t.Run(name, func(t *testing.T) {
			read := func(text string) (value any) {
				if err := yaml.Unmarshal([]byte(text), &value); err != nil {
					t.Fatal(err)
				}
				return value
			}
			applied, live := read(c.applied), read(c.live)
			addition := Addition{Applied: applied, Entries: read(c.entries), Keys: KeysInItems(applied, live)}
			if diff := cmp.Diff(read(c.want), addition.Without(live)); diff != "" {
				t.Error(diff)
			}
			if diff := cmp.Diff(read(c.live), live); diff != "" {
				t.Errorf("the live value has changed: %s", diff)
			}
		})
	}
}
