package template

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAPasswordStays(t *testing.T) {
	t.Parallel()
	for name, files := range map[string]map[string]string{
		"in a template":             {"app/a.yaml": `{{ randAlphaNum 24 }}`},
		"behind quoted braces":      {"app/a.yaml": `{{ printf "\"}}%s" (randAlphaNum 24) }}`},
		"behind braces in raw text": {"app/a.yaml": "{{ printf `}}%s` (randAlphaNum 24) }}"},
		"behind a quote as a rune":  {"app/a.yaml": `{{ printf "%c%s%s" '"' "}}" (randAlphaNum 24) }}`},
		"after a quote in a comment": {
			"app/a.yaml": "{{/* {{ .a }} or `{{` */}}{{ printf \"%s\"\n(randAlphaNum 24) }} `",
		},
		"in a text that the template composes": {"app/a.yaml": `{{ tpl (printf "{{ %s%s 24 }}" "rand" "AlphaNum") . }}`},
		"in an included file": {
			"app/a.yaml":          `{{ tpl (readFile "../shared/password.tpl") . }}`,
			"app/" + ConfigFile:   "includedFiles: [../shared/password.tpl]",
			"shared/password.tpl": `{{ randAlphaNum 24 }}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			in := input(files)
			in.Path = "app"
			first, err := Evaluate(t.Context(), in)
			if err != nil {
				t.Fatal(err)
			}

			in.Generated = first.Generated
			second, err := Evaluate(t.Context(), in)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(contents(t, first), contents(t, second)); diff != "" {
				t.Errorf("the second evaluation differs (-first +second):\n%s", diff)
			}
		})
	}
}

// Loops and includes are rewritten for the session, even if they generate nothing.
func TestAFolderThatGeneratesNothing(t *testing.T) {
	t.Parallel()
	const helper = `{{ define "item" }}[{{ . }}]{{ end }}`
	for text, want := range map[string]string{
		`{{ range $i, $v := list "a" "b" }}{{ $i }}{{ include "item" $v }}{{ end }}`:             "0[a]1[b]",
		`{{ range $k, $v := dict "b" 2 "a" 1 }}{{ $k }}{{ template "item" $v }}{{ end }}`:        "a[1]b[2]",
		`{{ range list }}{{ include "item" . }}{{ else }}none{{ end }}`:                          "none",
		`{{ range list nil }}{{ include "item" "null" }}{{ end }}`:                               "[null]",
		`{{ range 2 }}{{ . | include "item" }}{{ end }}`:                                         "[0][1]",
		`{{ range bitwiseOr 1 2 }}{{ include "item" . }}{{ end }}`:                               "[0][1][2]",
		`{{ $last := 0 }}{{ range $last = list 1 2 }}{{ tpl "{{ . }}" . }}{{ end }}-{{ $last }}`: "12-2",
	} {
		result, err := Evaluate(t.Context(), input(map[string]string{"a.yaml": helper + text}))
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if got := contents(t, result)["a.yaml"]; got != want || result.Generated != nil {
			t.Errorf("%s: got %q and the values %v, want %q and none", text, got, result.Generated, want)
		}
	}
}

func TestStoredValuesOutlastAVersionThatGeneratesNothing(t *testing.T) {
	t.Parallel()
	first, err := Evaluate(t.Context(), input(map[string]string{"a.yaml": `{{ randAlphaNum 24 }}`}))
	if err != nil {
		t.Fatal(err)
	}

	in := input(map[string]string{"a.yaml": "fixed"})
	in.Generated = first.Generated
	second, err := Evaluate(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	if len(second.Generated) != 1 || !cmp.Equal(first.Generated, second.Generated) {
		t.Errorf("the values were %v, and are %v", first.Generated, second.Generated)
	}
}

func TestAnErrorQuotesTheCodeOfTheAuthor(t *testing.T) {
	t.Parallel()
	_, err := one(t, nil, `{{ include 7 . }}`)
	if err == nil || !strings.HasSuffix(err.Error(), `line 1: expected string; found 7`) {
		t.Errorf("got %v", err)
	}
}

func TestBreakAndContinue(t *testing.T) {
	t.Parallel()
	loop := func(keyword string) string {
		return `{{ range list 1 2 3 }}{{ if eq . 2 }}{{ ` + keyword + ` }}{{ end }}{{ . }}{{ end }}`
	}
	for text, want := range map[string]string{
		loop("continue"):                              "13",
		loop("break"):                                 "1",
		"{{ tpl `" + loop("continue") + "` . }}":      "13",
		`{{ range 2 }}` + loop("break") + `{{ end }}`: "11",
	} {
		if got, err := one(t, nil, text); got != want || err != nil {
			t.Errorf("%s: got %q and %v, want %q", text, got, err, want)
		}
	}
}

func TestALoopThatSkipsTurnsKeepsTheOtherPasswords(t *testing.T) {
	t.Parallel()
	in := input(map[string]string{"a.yaml": `{{ range $user, $_ := dict "a" 1 "b" 2 "c" 3 "d" 4 }}` +
		`{{ if eq $user $.skip }}{{ continue }}{{ end }}{{ if eq $user $.stop }}{{ break }}{{ end }}` +
		`{{ randAlphaNum 24 }} {{ end }}{{ randAlphaNum 12 }}`})
	passwords := func(skip, stop string) []string {
		in.Values = map[string]any{"skip": skip, "stop": stop}
		result, err := Evaluate(t.Context(), in)
		if err != nil {
			t.Fatal(err)
		}
		in.Generated = result.Generated
		return strings.Fields(contents(t, result)["a.yaml"])
	}

	all := passwords("", "")
	if diff := cmp.Diff([]string{all[0], all[2], all[4]}, passwords("b", "d")); diff != "" {
		t.Error(diff)
	}
}
