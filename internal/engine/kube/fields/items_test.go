package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestWhenAValueContainsAnother(t *testing.T) {
	for name, c := range map[string]struct {
		outer, inner string
		want         bool
	}{
		"the same value":                 {"{a: [x, {b: 1}]}", "{a: [x, {b: 1}]}", true},
		"a controller adds a key":        {"{a: 1, b: 2}", "{a: 1}", true},
		"a null asks for nothing":        {"{a: 1}", "{a: null}", true},
		"a controller drops a false":     {"{}", "{a: false}", true},
		"somebody removes a true":        {"{}", "{a: true}", false},
		"somebody turns a false on":      {"{a: true}", "{a: false}", false},
		"the second key has changed":     {"{a: 1, b: 3}", "{a: 1, b: 2}", false},
		"a text replaces an empty map":   {"x", "{}", false},
		"a text replaces an empty list":  {"x", "[]", false},
		"a list has grown":               {"[a, b]", "[a]", false},
		"a list has another order":       {"[b, a]", "[a, b]", false},
		"a text replaces the same digit": {"'1'", "1", false},
	} {
		if got := contains(fromYAML(t, c.outer), fromYAML(t, c.inner)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichFormerItemIsMeant(t *testing.T) {
	type pairs = map[int]int
	for name, c := range map[string]struct {
		items, former string
		// extended is the same as former if it is empty.
		extended string
		want     pairs
	}{
		"equal items swap":                  {"[{k: b}, {k: a}]", "[{k: a}, {k: b}]", "", pairs{0: 1, 1: 0}},
		"twins keep their order":            {"[{k: a}, {k: a}]", "[{k: a}, {k: a}]", "", pairs{0: 0, 1: 1}},
		"a second twin is new":              {"[{k: a}, {k: a}]", "[{k: a}]", "", pairs{0: 0}},
		"a larger item is not the equal":    {"[{k: a}]", "[{k: a, v: 1}, {k: a}]", "", pairs{0: 1}},
		"a smaller item is not the equal":   {"[{k: a, v: 1}]", "[{k: a}, {k: a, v: 1}]", "", pairs{0: 1}},
		"a name survives a change":          {"[{name: b, v: 2}]", "[{name: a, v: 1}, {name: b, v: 1}]", "", pairs{0: 1}},
		"another name is another item":      {"[{name: b, v: 2}]", "[{name: a, v: 1}]", "", pairs{}},
		"two missing names are no match":    {"[{v: 2}]", "[{v: 1}]", "", pairs{}},
		"two former items have the name":    {"[{name: a, v: 3}]", "[{name: a, v: 1}, {name: a, v: 2}]", "", pairs{}},
		"two new items have the name":       {"[{name: a, v: 2}, {name: a, v: 3}]", "[{name: a, v: 1}]", "", pairs{}},
		"an item loses a key":               {"[{k: a}]", "[{k: b, v: 1}, {k: a, v: 1}]", "", pairs{0: 1}},
		"an item gains a key":               {"[{k: a, v: 1}]", "[{k: b}, {k: a}]", "", pairs{0: 1}},
		"an item takes a controller's key":  {"[{k: a, x: 1}]", "[{k: a, v: 1}]", "[{k: a, v: 1, x: 1}]", pairs{0: 0}},
		"a recognised item takes no second": {"[{k: a}]", "[{k: a}, {k: a, v: 1}]", "", pairs{0: 0}},
		"one pair settles the next": {
			"[{k: a}, {v: 1}]", "[{k: a, v: 1}, {k: a, v: 2}]", "", pairs{0: 1, 1: 0},
		},
	} {
		former := jsonvalue.Items(fromYAML(t, c.former))
		extended := former
		if c.extended != "" {
			extended = jsonvalue.Items(fromYAML(t, c.extended))
		}
		if diff := cmp.Diff(c.want, matchItems(jsonvalue.Items(fromYAML(t, c.items)), former, extended)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
