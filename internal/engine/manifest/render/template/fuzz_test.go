package template

import (
	"context"
	"errors"
	"io/fs"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// secret is what no template may see: it lies outside of the folder.
const secret = "f0rb1dd3n"

// FuzzTemplate: whatever a template, its settings and its values are, they are
// evaluated or refused, soon, with an error for a file, and without anything
// from outside of the folder.
func FuzzTemplate(f *testing.F) {
	for _, call := range calls {
		f.Add(call.text, "", "", "v")
	}
	for _, text := range []string{
		"{{ define \"x\" }}{{ include \"x\" . }}{{ end }}{{ include \"x\" . }}", "{{ readFile \"../secret\" }}", "{{ range $k, $v := . }}{{ $k }}{{ else }}{{ break }}{{ end }}",
		"{{ with $x := .m }}{{ $x.a | quote }}{{ end }}", "{{- if and .a (not .m.b) -}} a {{- else if .s }}{{ end }}", "{{ tpl .s . }}", "{{ $d := dict }}{{ set $d \"a\" $d }}",
	} {
		f.Add(text, "values: {a: 1}\n", "*.md\n", "{{ .s }}")
		f.Add(text, "includedFiles: ['../**', ../x]\nincludedKustomizations: [../base]\n", "!a\n", "../secret")
		f.Add(strings.NewReplacer("{{", "[[", "}}", "]]").Replace(text), "leftTemplateDelimiter: '[['\nrightTemplateDelimiter: ']]'\ntemplateSuffix: l", "", "x")
	}
	f.Fuzz(func(t *testing.T, text, config, ignore, value string) {
		in := input(map[string]string{
			"app/a.tpl": text, "app/.component-config.yaml": config, "app/.component-ignore": ignore, "app/_h": "{{ define \"h\" }}{{ .s }}{{ end }}",
			"secret": secret, "base/b.yaml": "{{ if .s }}x{{ end }}", "x": "x",
		})
		in.Path, in.steps = "app", 20_000
		in.Values = map[string]any{"s": value, "m": map[string]any{"a": int64(1), "l": []any{value, nil}}}
		in.Lookup = pods("target")
		if mayRead(in, "secret") {
			return // the settings include it: then it may be read
		}
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		result, err := Evaluate(ctx, in)
		if errors.Is(err, context.DeadlineExceeded) {
			t.Fatal("it takes longer than 20 s")
		}
		for _, problem := range object.Problems(err) {
			if strings.Contains(problem.Error(), secret) {
				t.Fatalf("the error has what is outside: %v", problem)
			}
		}
		if result == nil {
			return
		}
		for name, content := range contents(t, result) {
			if !fs.ValidPath(name) || name != "secret" && strings.Contains(content, secret) {
				t.Fatalf("%q has what is outside", name)
			}
		}
	})
}

// mayRead says whether the settings include a file.
func mayRead(in Input, name string) bool {
	groups, _, _ := gather(in)
	for _, g := range groups {
		for _, source := range g.readable {
			if source == name {
				return true
			}
		}
	}
	return false
}
