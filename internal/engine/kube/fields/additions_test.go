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

func TestWhatIsAnAdditionAndWhatAChange(t *testing.T) {
	for name, c := range map[string]struct {
		applied, live, added string
		intact               bool
	}{
		"an unchanged list":                {"[a, b]", "[a, b]", "null", true},
		"an unchanged map":                 {"{a: v, l: [a]}", "{a: v, l: [a]}", "null", true},
		"an appended entry":                {"[a, b]", "[a, b, x]", "[x]", true},
		"a repeated entry":                 {"[a]", "[a, a]", "[a]", true},
		"an entry in an inner list":        {"{a: v, l: [a]}", "{a: v, l: [a, x]}", "{l: [x]}", true},
		"a value for a null":               {"{a: null}", "{a: v}", "{a: v}", true},
		"a default in an entry":            {"[{k: a}]", "[{k: a, scope: all}]", "null", true},
		"a null in an entry":               {"[{k: a, v: null}]", "[{k: a, v: 1}]", "null", true},
		"an omitted empty text":            {"{a: ''}", "{}", "null", true},
		"an expression before the applied": {"{matchExpressions: [a]}", "{matchExpressions: [x, a]}", "{matchExpressions: [x]}", true},
		"a rule before the applied":        {"{rules: [a]}", "{rules: [x, a]}", "null", false},
		"an entry between the applied":     {"[a, b]", "[a, x, b]", "null", false},
		"a removed entry":                  {"[a, b]", "[a]", "null", false},
		"a removed expression":             {"{matchExpressions: [a]}", "{matchExpressions: [x]}", "null", false},
		"a changed key of an entry":        {"[{k: a, v: 1}]", "[{k: a, v: 2}]", "null", false},
		"a longer list in an entry":        {"[{l: [a]}]", "[{l: [a, x]}]", "null", false},
		"a removed text":                   {"{a: v}", "{}", "null", false},
		"an empty text that is filled":     {"{a: ''}", "{a: v}", "null", false},
		"a map in place of a text":         {"v", "{a: v}", "null", false},
		"an empty list in place of a text": {"v", "[]", "null", false},
	} {
		added, intact := Additions(fromYAML(t, c.applied), fromYAML(t, c.live))
		if diff := cmp.Diff(fromYAML(t, c.added), added); diff != "" || intact != c.intact {
			t.Errorf("%s: intact is %t\n%s", name, intact, diff)
		}
	}
}

func TestWhichAdditionsAreAppendedEntries(t *testing.T) {
	for name, c := range map[string]struct {
		applied, added, rest string
		found                bool
	}{
		"nothing is added":           {"[a]", "null", "null", false},
		"an appended role":           {"[a]", "[x]", "null", true},
		"a whole new list":           {"{k: a}", "{l: [x]}", "{l: [x]}", false},
		"a new key that is null":     {"{k: a}", "{x: null}", "{x: null}", false},
		"an entry in an inner list":  {"{l: [a]}", "{l: [x]}", "null", true},
		"an entry beside new keys":   {"{l: [a]}", "{l: [x], a: 1, b: 1, c: 1, d: 1}", "{a: 1, b: 1, c: 1, d: 1}", true},
		"both in the same inner map": {"{m: {l: [a]}}", "{m: {l: [x], k: 1}}", "{m: {k: 1}}", true},
	} {
		// The keys of a map are visited in random order.
		for range 10 {
			rest, found := WithoutAppended(fromYAML(t, c.applied), fromYAML(t, c.added))
			if diff := cmp.Diff(fromYAML(t, c.rest), rest); diff != "" || found != c.found {
				t.Fatalf("%s: found is %t\n%s", name, found, diff)
			}
		}
	}
}

func TestPutAdditions(t *testing.T) {
	for name, c := range map[string]struct{ manifest, entries, want string }{
		"an entry is appended":            {"{v: [a]}", "[x]", "{v: [a, x]}"},
		"the manifest has become a text":  {"{v: a}", "[x]", "{v: a}"},
		"the manifest has become a list":  {"{v: [a]}", "{x: 1}", "{v: [a]}"},
		"only the entries of others stay": {"{}", "[x]", "{v: [x]}"},
		"a dropped value leaves no null":  {"{}", "null", "{}"},
	} {
		manifest := parsed(t, c.manifest)
		PutAdditions(manifest, []Addition{{Path: PathOf("/v"), Entries: fromYAML(t, c.entries)}})
		if diff := cmp.Diff(parsed(t, c.want), manifest); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
