package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

func TestAdditionsSurviveAnUpdate(t *testing.T) {
	parse := func(text string) (value any) {
		if err := yaml.Unmarshal([]byte(text), &value); err != nil {
			t.Fatal(err)
		}
		return value
	}
	for name, c := range map[string]struct{ applied, live, next, want string }{
		"an appended entry stays":        {"[a]", "[a, x]", "[b]", "[b, x]"},
		"a dropped entry leaves":         {"[a, b]", "[a, b, x]", "[a]", "[a, x]"},
		"an entry is not repeated":       {"[a]", "[a, x]", "[x, a]", "[x, a]"},
		"a prepended entry is a change":  {"[a]", "[x, a]", "[a]", "[a]"},
		"a replaced entry is a change":   {"[a, b]", "[a, x]", "[a, b]", "[a, b]"},
		"defaults are no entries":        {"[{k: a}]", "[{k: a, scope: all}, {k: x}]", "[{k: b}]", "[{k: b}, {k: x}]"},
		"an added key stays":             {"{a: v, b: v}", "{a: v, b: v, x: v}", "{a: w}", "{a: w, x: v}"},
		"the manifest wins":              {"{a: v}", "{a: v, x: v}", "{x: w}", "{x: w}"},
		"a changed value is no addition": {"{a: v}", "{a: w, x: v}", "{a: v}", "{a: v}"},
		"expressions have no order":      {"{matchExpressions: [a]}", "{matchExpressions: [x, a]}", "{}", "{matchExpressions: [x]}"},
		"an omitted empty list":          {"{a: []}", "{x: v}", "{}", "{x: v}"},
		"the whole value is dropped":     {"{a: v}", "{a: v, x: v}", "null", "{x: v}"},
	} {
		got := parse(c.next)
		if added, ok := Additions(parse(c.applied), parse(c.live)); ok {
			got = Extend(got, added)
		}
		if diff := cmp.Diff(parse(c.want), got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
