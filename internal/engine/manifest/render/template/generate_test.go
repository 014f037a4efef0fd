package template

import (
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
