package generate_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"
	"text/template"
	"text/template/parse"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/generate"
)

// evaluate evaluates a text as Helm does, maybe rewritten.
func evaluate(text string, rewritten bool) (string, error) {
	source := func(file, text string) string {
		if !rewritten {
			return text
		}
		open := &parse.CommandNode{NodeType: parse.NodeCommand, Args: []parse.Node{parse.NewIdentifier("helpers")}}
		return generate.Source{File: file, Text: text, Open: open}.RewriteText()
	}
	session := generate.NewSession(nil, time.Now(), nil, nil)
	functions := template.FuncMap{
		"randAlpha": func(count int) string { return strings.Repeat("r", min(max(count, 0), 100)) },
		"keys":      generate.OrderedFunctions()["keys"],
		"list":      func(items ...any) []any { return items },
		"upper":     strings.ToUpper,
	}
	helpers := session.Helpers(functions, func(text string) string { return source("", text) })
	functions["helpers"] = func() map[string]any { return helpers }
	set, depth := template.New("").Option("missingkey=zero"), 0
	run := func(evaluate func(*strings.Builder) error) (string, error) {
		depth++
		if depth > 20 {
			return "", errors.New("too deep")
		}
		defer func() { depth-- }()
		var out strings.Builder
		err := evaluate(&out)
		return out.String(), err
	}
	functions["include"] = func(name string, data any) (string, error) {
		return run(func(out *strings.Builder) error { return set.ExecuteTemplate(out, name, data) })
	}
	functions["tpl"] = func(text string, data any) (string, error) {
		return run(func(out *strings.Builder) error {
			copied, err := set.Clone()
			if err != nil {
				return err
			}
			parsed, err := copied.New("tpl").Parse(text)
			if err != nil {
				return err
			}
			return parsed.Execute(out, data)
		})
	}
	if _, err := set.Funcs(functions).New("file").Parse(source("file", text)); err != nil {
		return "", err
	}
	data := map[string]any{"text": "a", "list": []any{"x", map[string]any{"name": "y"}}, "map": map[string]any{"a": 1, "b": nil}, "tpl": "{{ randAlpha 2 }}{ {{ .text }}"}
	return run(func(out *strings.Builder) error { return set.ExecuteTemplate(out, "file", data) })
}

var longNumber = regexp.MustCompile(`[0-9_]{4}|[0-9][eEpPxXbBoO]`)

// FuzzRewrite: a rewritten template gives what the original gives.
func FuzzRewrite(f *testing.F) {
	for _, text := range []string{
		"a", "{{ randAlpha 3 }}", "{{- randAlpha 3 | upper -}}  x", "{ {{- randAlpha 1 }} {{{- /* c */ -}} }", "{{ \"{{\" }}{{ randAlpha 1 }}{{ `}}\n` }}",
		"{{ define \"a\" }}{{ randAlpha 2 }}{{ . }}{{ end }}{{ template \"a\" .text }}{{ include \"a\" 1 | upper }}{{ template \"a\" }}{{ block \"b\" .list }}{{ index . 0 }}{{ randAlpha 1 }}{{ end }}",
		"{{ range .list }}{{ . }}{{ randAlpha 1 }}{{ else }}e{{ end }}", "{{ range $i, $x := .list }}{{ $i }}{{ $x }}{{ randAlpha 1 }}{{ continue }}{{ end }}",
		"{{ range $k := .map }}{{ $k }}{{ randAlpha 1 }}{{ break }}{{ end }}", "{{ range 3 }}{{ . }}{{ randAlpha 1 }}{{ end }}", "{{ $x := 1 }}{{ range $x = .list }}{{ $x }}{{ randAlpha 1 }}{{ end }}",
		"{{ range $i, $x := .none }}{{ randAlpha 1 }}{{ else }}{{ $x }}{{ $i }}{{ end }}", "{{ with $x := randAlpha 2 }}{{ $x }}{{ else with .text }}{{ . }}{{ else }}n{{ end }}",
		"{{ tpl .tpl . }}{{ tpl \"{{ define `x` }}{{ randAlpha 1 }}{{ end }}{{ include `x` . }}\" . }}", "{{ if and .text (include \"none\" .) }}{{ end }}", "{{ keys .map | len }}{{ (keys .map) }}{{ len (randAlpha 3.0) }}",
		"{{ list (randAlpha 1) -1 'a' nil true 0x10 1e3 .map.a }}{{ (list 1).x }}", "{{ .map.a.b }}{{ randAlpha .text }}",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if strings.Contains(text, "helpers") || strings.Count(text, "range") > 3 || longNumber.MatchString(text) {
			return // it may take too long
		}
		want, err := evaluate(text, false)
		if err != nil {
			return // the original is what is reported
		}
		got, err := evaluate(text, true)
		if err != nil || got != want {
			t.Errorf("%q gives %q, %v, want %q", text, got, err, want)
		}
	})
}
