package display

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestDifferences(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		before, after string
		want          []string
	}{
		"nothing":            {"{a: 1, b: [x]}", "{b: [x], a: 1}", nil},
		"a value":            {"{a: 1}", "{a: 2}", []string{"     .a: 1 -> 2"}},
		"a field comes":      {"{}", "{a: {b: x}}", []string{`     .a.b: (none) -> "x"`}},
		"a field goes":       {"{a: {b: x, c: z}}", "{}", []string{`     .a.b: "x" -> (removed)`, `     .a.c: "z" -> (removed)`}},
		"an empty map comes": {"{}", "{a: {}}", []string{"     .a: (none) -> {}"}},
		"an item by its name": {"{l: [{name: x, i: 1}, {name: z, i: 1}]}", "{l: [{name: z, i: 2}, {name: x, i: 1}]}",
			[]string{`     .l[name="z"].i: 1 -> 2`}},
		"an item comes": {"{l: [{port: 80}]}", "{l: [{port: 80}, {port: 81, tls: true}]}",
			[]string{"     .l[port=81].port: (none) -> 81", "     .l[port=81].tls: (none) -> true"}},
		"items without names": {"{l: [{a: 1}, {a: 2}]}", "{l: [{a: 1}, {a: 3}]}", []string{"     .l[1].a: 2 -> 3"}},
		"of another length":   {"{l: [{a: 1}]}", "{l: [{a: 1}, {a: 3}]}", []string{`     .l: [{"a":1}] -> [{"a":1},{"a":3}]`}},
		"a name that repeats": {"{l: [{name: x, a: 1}, {name: x, a: 2}]}", "{l: [{name: x, a: 1}, {name: x, a: 3}]}",
			[]string{"     .l[1].a: 2 -> 3"}},
		"a list of texts":       {"{l: [a, b]}", "{l: [b]}", []string{`     .l: ["a","b"] -> ["b"]`}},
		"a list becomes a text": {"{l: [a]}", "{l: a}", []string{`     .l: ["a"] -> "a"`}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var before, after any
			for text, into := range map[string]*any{test.before: &before, test.after: &after} {
				if err := yaml.Unmarshal([]byte(text), into); err != nil {
					t.Fatal(err)
				}
			}
			if diff := cmp.Diff(test.want, Differences(before, after, diff.Privacy{})); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestDifferencesAreShortAndHideSecrets(t *testing.T) {
	wide := strings.Repeat("ä", 200)
	before := map[string]any{"same": "x", "data": map[string]any{"a": "one", "b": "same"}, "text": wide, "list": []any{int64(1)}, "gone": true}
	after := map[string]any{"same": "x", "data": map[string]any{"a": "two", "b": "same", "c": "new"}, "text": "ä",
		"list": []any{int64(1), int64(2)}}
	got := Differences(before, after, diff.Privacy{Pointers: []string{"/data"}})
	want := []string{
		"     .data.a: (sensitive) -> (sensitive)",
		"     .data.c: (none) -> (sensitive)",
		"     .gone: true -> (removed)",
		"     .list: [1] -> [1,2]",
		`     .text: "` + strings.Repeat("ä", 49) + `… -> "ä"`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// A warning names many objects and many fields, and then counts.
func TestAWarningIsNotEndless(t *testing.T) {
	t.Parallel()
	var found [][]string
	for i := range 300 {
		found = append(found, []string{fmt.Sprintf(" object %d", i)})
	}
	for i := range 30 {
		found[0] = append(found[0], fmt.Sprintf("     field %d", i))
	}
	lines := Limit(found)
	if len(lines) != linesOfWarning+1 || lines[21] != "     and 10 more fields" || lines[22] != " object 1" || lines[len(lines)-1] != " "+
		"and 121 more objects" {
		t.Errorf("%d lines: %q, %q", len(lines), lines[:23], lines[len(lines)-1])
	}
}
