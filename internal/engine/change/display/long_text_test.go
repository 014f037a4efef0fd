package display

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestDetailsOfLongTexts(t *testing.T) {
	texts := fields.LongTexts{}
	elide := func(text string) string {
		texts[fields.Elide(text)] = text
		return fields.Elide(text)
	}
	old, changed, withheld, many := elide("a\nb\n"), elide("a\nc\n"), fields.Elide("secret"), elide(strings.Repeat("x\n", 45))
	block := func(lines string) string { return "A/a\n  .x:\n    " + strings.ReplaceAll(lines, "|", "\n    ") + "\n" }
	for name, test := range map[string]struct {
		before, after any
		privacy       diff.Privacy
		manifests     bool
		want          string
	}{
		"a line changes":     {before: old, after: changed, want: block("  a|- b|+ c")},
		"a short text grows": {before: "a\nb\n", after: changed, want: block("  a|- b|+ c")},
		"JSON on one line": {before: elide(`{"a":1,"b":"<"}`), after: elide(`{"a":2,"b":"<"}` + "\n"),
			want: block(`  {|- "a": 1,|+ "a": 2,|  "b": "<"|  }`)},
		"a script among arguments": {before: []any{"-c", old}, after: []any{"-c", changed}, want: block(`  "-c"|  "a\n|- b\n|+ c\n|  "`)},
		"other line breaks":        {before: old, after: elide("a\r\nb\r\n"), want: block("only white space differs")},
		"many lines are counted": {before: old, after: many,
			want: block("- a|- b|" + strings.Repeat("+ x|", 38) + `and 7 more changed lines (plan_details = "manifests" shows all)`)},
		"or shown":                 {before: old, after: many, manifests: true, want: block("- a|- b" + strings.Repeat("|+ x", 45))},
		"the old text is withheld": {before: withheld, after: changed, want: "A/a: .x: " + withheld + " -> " + changed + "\n"},
		"the new text is withheld": {before: old, after: withheld, want: "A/a: .x: " + old + " -> " + withheld + "\n"},
		"the new text is masked":   {before: old, after: fields.Mask(1), want: "A/a: .x: (sensitive) -> (sensitive, v1)\n"},
		"the field is sensitive": {before: old, after: changed, privacy: diff.Privacy{Pointers: []string{"/x"}},
			want: "A/a: .x: (sensitive) -> (sensitive)\n"},
		"no values are printed": {before: old, after: changed, privacy: diff.Privacy{NoValues: true}, want: "A/a: .x: changed\n"},
	} {
		objects := func(value any) map[string]string { return map[string]string{"A/a": `{"x":` + diff.JSON(value) + "}"} }
		c := overview.Change{
			Before: objects(test.before), After: objects(test.after), LongTexts: texts, Privacy: func(string) diff.Privacy { return test.privacy },
		}
		if diff := cmp.Diff(test.want, Details(c, test.manifests)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestARemovedEntryOfAConfigMapIsAbridged(t *testing.T) {
	const key = "ConfigMap/shop/settings"
	c := changeOf(t, key, `{data: {file: "`+strings.Repeat(`x\n`, 117)+`"}}`, "{data: {}}")
	removed := func(lines int) string { return key + "\n  .data.file:\n" + strings.Repeat("    - x\n", lines) }

	want := removed(40) + `    and 77 more changed lines (plan_details = "manifests" shows all)` + "\n"
	if diff := cmp.Diff(want, Details(c, false)); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(removed(117), Details(c, true)); diff != "" {
		t.Errorf("with manifests: %s", diff)
	}
}
