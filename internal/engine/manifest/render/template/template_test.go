package template

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// moment0 is what time it is in the tests.
var moment0 = time.Date(2026, 2, 3, 4, 5, 6, 0, time.UTC)

// input makes an input of files; the folder is named by the environment of the
// test, "." when the files are in the root.
func input(files map[string]string) Input {
	source := fstest.MapFS{}
	for name, content := range files {
		source[name] = &fstest.MapFile{Data: []byte(content)}
	}
	return Input{
		FS: source, Path: ".", Origin: func(name string) object.Origin { return object.Origin{File: name} },
		KustomizationFiles: []string{"kustomization.yaml"}, Now: moment0,
		Name: "shop", Namespace: "web", Revision: 3, Digest: "sha256:0", KubeVersion: "v1.31.2+k3s1", APIVersions: []string{"v1", "v1/Pod", "apps/v1/Deployment", "apps/v1"},
	}
}

// contents reads all files of a result.
func contents(t testing.TB, result *Result) map[string]string {
	t.Helper()
	names, err := filesBelow(result.FS, ".")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{}
	for _, name := range names {
		text, err := fs.ReadFile(result.FS, name)
		if err != nil {
			t.Fatal(err)
		}
		all[name] = string(text)
	}
	return all
}

// one evaluates a single template and returns its output.
func one(t testing.TB, values map[string]any, text string) (string, error) {
	t.Helper()
	in := input(map[string]string{"a.yaml": text})
	in.Values = values
	result, err := Evaluate(t.Context(), in)
	if err != nil {
		return "", err
	}
	return contents(t, result)["a.yaml"], nil
}

// wantErrors checks that an error joins exactly these problems, in order.
func wantErrors(t testing.TB, err error, want ...string) {
	t.Helper()
	var got []string
	for _, problem := range object.Problems(err) {
		got = append(got, problem.Error())
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("problems (-want +got):\n%s", diff)
	}
}

func TestFields(t *testing.T) {
	values := map[string]any{"set": "x", "null": nil, "map": map[string]any{"a": "b", "list": []any{int64(1)}}, "empty": map[string]any{}}
	tests := map[string]struct{ text, want, problem string }{
		"a value":                                     {text: "{{ .set }}", want: "x"},
		"a nested value":                              {text: "{{ .map.a }}", want: "b"},
		"a field that is missing":                     {text: "a: 1\nb: {{ .missing }}", problem: `a.yaml, line 2: .missing: the value "missing" does not exist. If it is optional, use if or default`},
		"values as in a chart":                        {text: "{{ .Values.set }}", problem: `a.yaml, line 1: .Values.set: remove .Values, as in {{ .set }}`},
		"a nested field that is missing":              {text: "{{ .map.missing }}", problem: `a.yaml, line 1: .map.missing: the value "missing" does not exist. If it is optional, use if or default`},
		"a field of a missing map":                    {text: "{{ if .missing.a }}{{ end }}", problem: `a.yaml, line 1: .missing: the value "missing" does not exist. If it is optional, use if or default`},
		"a field of null":                             {text: "\n\n{{ .null.a }}", problem: `a.yaml, line 3: .null.a: "a" cannot be read, because the value that should contain it is null`},
		"a field of null that is asked for":           {text: "{{ if .null.a }}{{ end }}", problem: `a.yaml, line 1: .null.a: "a" cannot be read, because the value that should contain it is null`},
		"a field of a text":                           {text: "{{ .set.a }}", problem: `a.yaml, line 1: .set.a: "a" cannot be read, because the value that should contain it has no fields`},
		"a field of a text that is asked for":         {text: "{{ if .set.a }}{{ end }}", problem: `a.yaml, line 1: .set.a: "a" cannot be read, because the value that should contain it has no fields`},
		"null is printed":                             {text: "{{ .null }}", problem: "a.yaml, line 1: .null is null. Set a default, or print it with toJson"},
		"null is quoted":                              {text: "{{ .null | quote }}", problem: "a.yaml, line 1: quote: the argument is null. Set a default"},
		"null is formatted":                           {text: `{{ printf "%s" .null }}`, problem: "a.yaml, line 1: printf: the argument is null. Set a default"},
		"null as JSON":                                {text: "{{ .null | toJson }}", want: "null"},
		"a missing argument":                          {text: "{{ .missing | quote }}", problem: `a.yaml, line 1: .missing: the value "missing" does not exist. If it is optional, use if or default`},
		"if on a missing field":                       {text: "{{ if .missing }}a{{ else if .map.missing }}b{{ else }}c{{ end }}", want: "c"},
		"with and range on a missing field":           {text: "{{ with .missing }}a{{ else }}b{{ end }}{{ range .missing }}a{{ else }}c{{ end }}{{ range $k, $v := .map.missing }}a{{ end }}", want: "bc"},
		"and, or, not of a missing field":             {text: "{{ if and .missing .missing.a }}a{{ end }}{{ if or .missing .set }}b{{ end }}{{ if not .missing }}c{{ end }}", want: "bc"},
		"a missing field is compared":                 {text: `{{ if eq .missing "x" }}a{{ end }}{{ if ne .missing "x" }}b{{ end }}{{ if eq .set "x" }}c{{ end }}`, want: "bc"},
		"a default of a missing field":                {text: `{{ default "d" .missing }}{{ .map.missing | default "e" }}{{ (.missing) | default "f" }}{{ $.missing | default "g" }}`, want: "defg"},
		"a default of null":                           {text: `{{ .null | default "d" }}`, want: "d"},
		"coalesce, empty, ternary":                    {text: `{{ coalesce .missing .set }}{{ empty .missing }}{{ ternary "a" "b" (empty .missing) }}`, want: "xtruea"},
		"a missing choice of ternary":                 {text: `{{ ternary .set .missing true }}`, want: "x"},
		"a missing condition of ternary":              {text: `{{ ternary "a" "b" .missing }}`, problem: "a.yaml, line 1: invalid value; expected bool"},
		"a missing field is required":                 {text: `{{ required "give a name" .missing }}`, problem: "a.yaml, line 1: give a name"},
		"a required field":                            {text: `{{ .set | required "give a name" }}`, want: "x"},
		"a missing field is assigned":                 {text: `{{ $x := .missing }}{{ if $x }}a{{ end }}{{ $x = .set }}{{ $x }}`, want: "x"},
		"a missing field is assigned and printed":     {text: "{{ $x := .missing }}\n{{ $x }}", problem: "a.yaml, line 2: $x is null. Set a default, or print it with toJson"},
		"a missing field of a variable":               {text: `{{ $m := .map }}{{ if $m.missing }}a{{ end }}{{ $m.a }}{{ $m.missing }}`, problem: `a.yaml, line 1: $m.missing: the value "missing" does not exist. If it is optional, use if or default`},
		"a missing field of a result":                 {text: `{{ if (dict "a" 1).b }}a{{ end }}{{ (dict "a" 1).a }}`, want: "1"},
		"a missing argument in a dictionary":          {text: `{{ $d := dict "a" .missing }}{{ if $d.a }}a{{ else }}b{{ end }}`, want: "b"},
		"a method":                                    {text: `{{ now.Year }}{{ if now.Year }}a{{ end }}{{ if kubernetesVersion.Major }}b{{ end }}`, want: "2026ab"},
		"a field with a method":                       {text: `{{ now.Format "2006" }}`, want: "2026"},
		"index of what is missing":                    {text: `{{ if index .map "missing" }}a{{ else }}b{{ end }}{{ index .map "a" }}`, want: "bb"},
		"a variable that is not defined":              {text: "a\n{{ $x }}", problem: `a.yaml, line 2: undefined variable "$x"`},
		"a function that is not defined":              {text: "a\n{{ foo }}", problem: `a.yaml, line 2: the function "foo" does not exist`},
		"a hidden function":                           {text: "{{ _at 0 1 }}", problem: `a.yaml, line 1: the function "_at" does not exist`},
		"a template that is not defined":              {text: "{{ include \"x\" . }}", problem: `a.yaml, line 1: the template "x" does not exist`},
		"a template that is not defined, by its word": {text: `{{ template "x" }}`, problem: `a.yaml, line 1: template "x" not defined`},
		"an action that does not end":                 {text: "a\nb {{ if }}", problem: `a.yaml, line 2: missing value for if`},
		"the words of the author":                     {text: `{{ fail "no" }}`, problem: "a.yaml, line 1: no"},
		"a function that panics":                      {text: `{{ div 1 0 }}`, problem: "a.yaml, line 1: div: runtime error: integer divide by zero"},
		"a wrong type":                                {text: `{{ upper 1 }}`, problem: "a.yaml, line 1: expected string; found 1"},
		"a define without spaces around":              {text: `{{ define "x" }}{{ .a }}{{ end }}{{ template "x" .map }}{{ block "y" .map }}{{ .a }}{{ end }}`, want: "bb"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := one(t, values, test.text)
			if test.problem != "" {
				wantErrors(t, err, test.problem)
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
			if strings.Contains(got, "<no value>") {
				t.Error("it prints <no value>")
			}
		})
	}
}
