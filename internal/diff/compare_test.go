package diff

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func parsed(t *testing.T, text string) (value any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func printed(changes []Change) string {
	var lines []string
	for _, c := range changes {
		lines = append(lines, fmt.Sprintf("%s %s %s %s", c.Path, c.Verb(), JSON(c.Before), JSON(c.After)))
	}
	return strings.Join(lines, "; ")
}

func TestDepth(t *testing.T) {
	for depth, want := range map[Depth]string{
		Whole:     `.a added null {"l":[{"name":"x"}]}; .z removed null null`,
		IntoMaps:  `.a.l added null [{"name":"x"}]`,
		IntoLists: `.a.l[x].name added null "x"`,
	} {
		if got := printed(Compare(parsed(t, "{z: null}"), parsed(t, "{a: {l: [{name: x}]}}"), depth)); got != want {
			t.Errorf("depth %d: got %s, want %s", depth, got, want)
		}
	}
}

func TestBothSidesOfASecretAreHidden(t *testing.T) {
	privacy := Privacy{Pointers: []string{"/p/*/a~1b", "/l/0"}, IsSecret: func(text string) bool { return strings.Contains(text, "4711") }}
	for name, test := range map[string]struct{ before, after, want string }{
		"a value gets a mask":                   {`a: s`, `a: "(sensitive, v1)"`, `.a changed (sensitive) "(sensitive, v1)"`},
		"a value loses its mask":                {`a: "(write-only, revision 1)"`, `a: s`, `.a changed "(write-only, revision 1)" (sensitive)`},
		"a map gets a mask":                     {`a: {b: s}`, `a: "(sensitive, v1)"`, `.a changed {"b":"(sensitive)"} "(sensitive, v1)"`},
		"an item shifts":                        {`a: [s, -v]`, `a: [-v, "(sensitive, v1)"]`, `.a changed ["(sensitive)","-v"] ["-v","(sensitive, v1)"]`},
		"the neighbour of a secret is readable": {`a: [4711, b]`, `a: [4711, c]`, `.a changed ["(sensitive)","b"] ["(sensitive)","c"]`},
		"the name of an item is secret":         {`a: [{name: s}]`, `a: [{name: "(sensitive, v1)"}]`, `.a[0].name changed (sensitive) "(sensitive, v1)"`},
		"only the new secret is known":          {`a: s@db`, `a: 4711@db`, `.a changed (sensitive) (sensitive)`},
		"a pointer leads to a removed field":    {`p: {x: {a/b: s, c: d}}`, `p: {}`, `.p.x removed {"a/b":"(sensitive)","c":"d"} null`},
		"a secret stays the same":               {`{a: 4711, l: [s]}`, `{a: 4711, l: [s]}`, ``},
		"an ignored field is no secret":         {`a: 1`, `a: (ignored once created)`, `.a changed 1 "(ignored once created)"`},
	} {
		t.Run(name, func(t *testing.T) {
			got := printed(Compare(privacy.Cover(parsed(t, test.before)), privacy.Cover(parsed(t, test.after)), Whole))
			if got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
		})
	}
}

// Wherever a value gets or loses a mask, and whatever changes around it, the value is not printed.
func TestRandomObjectsKeepTheirSecret(t *testing.T) {
	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0)) // it has to be repeatable
		var plain, masked any = "hunter2", "(sensitive, v1)"
		for range 1 + random.IntN(5) {
			shape := random.IntN(4)
			wrap := func(inner any) any {
				other := random.IntN(2)
				return []any{
					map[string]any{"a": inner, "b": other},
					slices.Insert([]any{other}, random.IntN(2), inner),
					slices.Insert([]any{map[string]any{"name": other}}, random.IntN(2), any(map[string]any{"name": "x", "value": inner})),
					[]any{map[string]any{"name": inner}},
				}[shape]
			}
			plain, masked = wrap(plain), wrap(masked)
		}
		for _, depth := range []Depth{Whole, IntoMaps, IntoLists} {
			for _, text := range []string{printed(Compare(plain, masked, depth)), printed(Compare(masked, plain, depth))} {
				if text == "" || strings.Contains(text, "hunter2") {
					t.Fatalf("seed %d, depth %d: %s and %s give %q", seed, depth, JSON(plain), JSON(masked), text)
				}
			}
		}
	}
}
