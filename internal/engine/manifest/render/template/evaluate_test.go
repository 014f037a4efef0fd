package template

import (
	"maps"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func TestEvaluate(t *testing.T) {
	tests := map[string]struct {
		files, want map[string]string
		path        string
		values      map[string]any
		outside     bool
		notes       []string
		problems    []string
	}{
		"all files are templates without a suffix": {
			files:  map[string]string{".component-config.yaml": "", "a.yaml": "{{ .a }}", "sub/b.txt": "{{ name }}", "c": "as it is\r\n"},
			values: map[string]any{"a": "x"},
			want:   map[string]string{"a.yaml": "x", "sub/b.txt": "shop", "c": "as it is\r\n"},
		},
		"only files with the suffix are, and lose it": {
			files: map[string]string{".component-config.yaml": "templateSuffix: .tpl", "a.yaml.tpl": "{{ name }}", "b.yaml": "{{ name }}", "_h.tpl": ""},
			want:  map[string]string{"a.yaml": "shop", "b.yaml": "{{ name }}", "_h": ""},
		},
		"a suffix that leaves the name of another file": {
			files:    map[string]string{".component-config.yaml": "templateSuffix: .tpl", "a.yaml.tpl": "{{ name }}", "a.yaml": ""},
			problems: []string{`a.yaml.tpl: its output file "a.yaml" is also that of "a.yaml"`},
		},
		"a suffix that leaves nothing of a name": {
			files:    map[string]string{".component-config.yaml": "templateSuffix: .tpl", "sub/.tpl": ""},
			problems: []string{`sub/.tpl: the name consists only of the suffix ".tpl"`},
		},
		"delimiters": {
			files: map[string]string{".component-config.yaml": "leftTemplateDelimiter: '[['\nrightTemplateDelimiter: ']]'", "a.yaml": `[[ name ]] {{ .x }} [[ tpl "[[ namespace ]]" . ]]`},
			want:  map[string]string{"a.yaml": "shop {{ .x }} web"},
		},
		"one delimiter": {
			files: map[string]string{".component-config.yaml": "leftTemplateDelimiter: '<{'", "a.yaml": `<{ name }} {{ .x }}`},
			want:  map[string]string{"a.yaml": "shop {{ .x }}"},
		},
		"the configuration may be JSON": {
			files: map[string]string{".component-config.yaml": `{"values": {"a": 9007199254740993}}`, "a.yaml": "{{ .a }}"},
			want:  map[string]string{"a.yaml": "9007199254740993"},
		},
		"values of the user lie over the defaults": {
			files:  map[string]string{".component-config.yaml": "values: {a: {b: 1, c: 2, l: [1, 2]}, d: 3, e: 4}", "a.yaml": "{{ toJson . }}"},
			values: map[string]any{"a": map[string]any{"c": "x", "l": []any{}}, "d": nil, "f": true},
			want:   map[string]string{"a.yaml": `{"a":{"b":1,"c":"x","l":[]},"d":null,"e":4,"f":true}`},
		},
		"settings that do not exist, or of another type": {
			files: map[string]string{".component-config.yaml": "templatesuffix: x\nincludedFiles: a\nvalues: []\ntemplateSuffix: 3\nleftTemplateDelimiter: null\n"},
			problems: []string{
				".component-config.yaml: includedFiles must be a list of strings",
				".component-config.yaml: templateSuffix must be a string",
				`.component-config.yaml: the setting "templatesuffix" does not exist. The settings are includedFiles, includedKustomizations, ` +
					"leftTemplateDelimiter, rightTemplateDelimiter, templateSuffix and values",
				".component-config.yaml: values must be a map",
			},
		},
		"a configuration that is no map, and a suffix with a slash": {
			files:    map[string]string{".component-config.yaml": "templateSuffix: a/b"},
			problems: []string{`.component-config.yaml: templateSuffix: "a/b" contains a slash, but it must be the end of a file name`},
		},
		"a configuration that is a list": {
			files: map[string]string{".component-config.yaml": "- a"}, problems: []string{".component-config.yaml: the file must contain a map"},
		},
		"a configuration that is no YAML": {
			files: map[string]string{".component-config.yaml": "a: [b"}, problems: []string{".component-config.yaml: the file is not valid YAML: line 1: did not find expected ',' or ']'"},
		},
		"ignored files": {
			files: map[string]string{
				".component-ignore": "# a comment\n*.txt\n!keep.txt\nraw/\n/top.yaml\n\nsub/**/deep.yaml\r\n",
				"a.txt":             "{{", "keep.txt": "{{ name }}", "raw/x/b.yaml": "{{", "top.yaml": "{{", "sub/top.yaml": "{{ name }}", "sub/a/b/deep.yaml": "{{",
				"read.yaml": `{{ readFile "a.txt" }}`,
			},
			want: map[string]string{
				"a.txt": "{{", "keep.txt": "shop", "raw/x/b.yaml": "{{", "top.yaml": "{{", "sub/top.yaml": "shop", "sub/a/b/deep.yaml": "{{", "read.yaml": "{{",
			},
		},
		"templates of other files": {
			files: map[string]string{
				"_h.tpl": "{{ define \"l\" }}app: {{ .a }}{{ end }}\n", "a.yaml": `{{ include "l" . | upper }}{{ template "l" . }}`, "sub/b.yaml": `{{ include "sub/c.txt" . }}`, "sub/c.txt": "c{{ .a }}",
			},
			values: map[string]any{"a": "x"},
			want:   map[string]string{"_h.tpl": "\n", "a.yaml": "APP: Xapp: x", "sub/b.yaml": "cx", "sub/c.txt": "cx"},
		},
		"a name that is defined twice: the last file wins, and nothing replaces nothing": {
			files: map[string]string{"a": `{{ define "x" }}a{{ end }}`, "b": `{{ define "x" }}b{{ end }}`, "c": `{{ define "x" }} {{ end }}`, "d": `{{ include "x" . }}`},
			want:  map[string]string{"a": "", "b": "", "c": "", "d": "b"},
		},
		"a file that changes the values": {
			files:  map[string]string{"a": `{{ $_ := set .m "k" "new" }}{{ .m.k }}`, "b": `{{ .m.k }}`},
			values: map[string]any{"m": map[string]any{"k": "old"}},
			want:   map[string]string{"a": "new", "b": "old"},
		},
		"what tpl defines is its own": {
			files: map[string]string{"a": `{{ define "x" }}a{{ end }}{{ tpl "{{ define \"x\" }}b{{ end }}{{ include \"x\" . }}" . }}{{ include "x" . }}`},
			want:  map[string]string{"a": "ba"},
		},
		"files outside of the folder do not exist": {
			files: map[string]string{"app/a.yaml": `{{ existsFile "../b" }}{{ existsFile "a.yaml" }}{{ existsFile "./a.yaml" }}`, "b": "x"}, path: "app",
			want: map[string]string{"app/a.yaml": "falsetruetrue"},
		},
		"but kustomize sees them as they are": {
			files: map[string]string{"app/a.yaml": "{{ name }}", "b": "{{"}, path: "app", outside: true,
			want: map[string]string{"app/a.yaml": "shop", "b": "{{"},
		},
		"included files are read and nothing else": {
			files: map[string]string{
				"app/.component-config.yaml": "includedFiles: [../b, ../config, '../**/*.md', ../../app/d]",
				"app/a.yaml":                 `{{ readFile "../b" }} {{ listFiles "**" | join "," }} {{ readFile "../config/sub/c" }}`, "app/d": "", "b": "{{b", "config/sub/c": "c", "x.md": "", "y/z.md": "", "y/z.txt": "",
			},
			path: "app",
			problems: []string{
				`app/.component-config.yaml: includedFiles: "../../app/d" is outside the source. Use a source that contains both, and set path`,
			},
		},
		"patterns of included files": {
			files: map[string]string{
				"app/.component-config.yaml": "includedFiles: [../b, ../config, '../*/*.md', ../*.md]",
				"app/a.yaml":                 `{{ readFile "../b" }} {{ listFiles "**" | join "," }} {{ readFile "../config/sub/c" }}`, "app/d": "", "b": "{{b", "config/sub/c": "c", "x.md": "", "y/z.md": "", "y/z.txt": "",
			},
			path: "app",
			want: map[string]string{"app/a.yaml": "{{b ../b,../config/sub/c,../x.md,../y/z.md,.component-config.yaml,a.yaml,d c", "app/d": ""},
		},
		"included files that do not exist": {
			files: map[string]string{".component-config.yaml": "includedFiles: [b, '*.md', '[', /etc/passwd]"},
			problems: []string{
				`.component-config.yaml: includedFiles: "b" does not exist`,
				`.component-config.yaml: includedFiles: no file matches "*.md"`,
				`.component-config.yaml: includedFiles: "[" is not a valid pattern: unexpected end of input`,
				`.component-config.yaml: includedFiles: "/etc/passwd" is outside the source. Use a source that contains both, and set path`,
			},
		},
		"an included kustomization has its own settings, and the values of its includer": {
			files: map[string]string{
				"app/.component-config.yaml":  "includedKustomizations: [../base]\nvalues: {a: app, c: c}",
				"app/a.yaml":                  "{{ .a }}{{ .b }}",
				"base/.component-config.yaml": "leftTemplateDelimiter: '[['\nrightTemplateDelimiter: ']]'\nvalues: {a: base, d: d}",
				"base/b.yaml":                 "[[ .a ]][[ .b ]][[ .c ]][[ .d ]]{{", "base/sub/c.yml": "[[ readFile \"b.yaml\" | len ]]", "base/.hidden.yaml": "", "base/d.txt": "", "base/e.yaml": "",
				"base/.component-ignore": "e.yaml",
			},
			path: "app", values: map[string]any{"b": "b"},
			want: map[string]string{
				"app/a.yaml": "appb", "base/b.yaml": "appbcd{{", "base/sub/c.yml": "34", "base/.hidden.yaml": "", "base/d.txt": "", "base/e.yaml": "",
				"base/kustomization.yaml": "resources:\n- b.yaml\n- sub/c.yml\n",
			},
		},
		"a kustomization that is reached on two ways": {
			files: map[string]string{
				"app/.component-config.yaml": "includedKustomizations: [../a, ../b]", "app/kustomization.yaml": "",
				"a/.component-config.yaml": "includedKustomizations: [../base]", "b/.component-config.yaml": "includedKustomizations: [../base]",
				"base/kustomization.yaml": "{{ name }}",
			},
			path: "app", want: map[string]string{"app/kustomization.yaml": "", "base/kustomization.yaml": "shop"},
		},
		"a kustomization that gets different values on two ways": {
			files: map[string]string{
				"app/.component-config.yaml": "includedKustomizations: [../a, ../b]",
				"a/.component-config.yaml":   "includedKustomizations: [../base]\nvalues: {x: 1}", "b/.component-config.yaml": "includedKustomizations: [../base]\nvalues: {x: 2}",
				"base/kustomization.yaml": "{{ name }}",
			},
			path: "app", problems: []string{`included kustomization "base": the kustomization is included twice with different values`},
		},
		"kustomizations that include each other": {
			files: map[string]string{
				"app/.component-config.yaml": "includedKustomizations: [../a]", "a/.component-config.yaml": "includedKustomizations: [../b]",
				"b/.component-config.yaml": "includedKustomizations: [../c]", "c/.component-config.yaml": "includedKustomizations: [../a]",
			},
			path: "app", problems: []string{`c/.component-config.yaml: includedKustomizations: "a" includes itself: a → b → c → a`},
		},
		"a kustomization that includes the folder that is rendered": {
			files: map[string]string{"app/.component-config.yaml": "includedKustomizations: [../a]", "a/.component-config.yaml": "includedKustomizations: [../app]"},
			path:  "app", problems: []string{`a/.component-config.yaml: includedKustomizations: "app" includes itself: app → a → app`},
		},
		"included kustomizations that cannot be": {
			files: map[string]string{
				"app/.component-config.yaml": "includedKustomizations: [sub, ., .., ../x, ../f, ../../y, /z, ../a, ../a/b]", "app/sub/a": "", "f": "", "a/b/c": "",
			},
			path: "app",
			problems: []string{
				`app/.component-config.yaml: includedKustomizations: "sub" is inside the folder, whose files are always evaluated. Remove it from the list`,
				`app/.component-config.yaml: includedKustomizations: "." is inside the folder, whose files are always evaluated. Remove it from the list`,
				`included kustomization ".": the folder contains "app", whose files are also evaluated. Include only one of them`,
				`app/.component-config.yaml: includedKustomizations: "../x" does not exist`,
				`app/.component-config.yaml: includedKustomizations: "../f" is a file, not the folder of a kustomization`,
				`app/.component-config.yaml: includedKustomizations: "../../y" is outside the source. Use a source that contains both, and set path`,
				`app/.component-config.yaml: includedKustomizations: "/z" is outside the source. Use a source that contains both, and set path`,
				`included kustomization "a/b": the folder is inside "a", whose files are also evaluated. Include only one of them`,
			},
		},
		"settings below the folder": {
			files: map[string]string{"sub/.component-config.yaml": "templateSuffix: x", "sub/.component-ignore": "b", "sub/a": "{{ name }}", "sub/b": "{{ ("},
			want:  map[string]string{"sub/a": "shop", "sub/b": "{{ ("},
			notes: []string{
				"sub/.component-config.yaml has no effect. Settings for templates only apply in the rendered folder and in folders that it includes.",
			},
		},
		"all files that fail are named": {
			files:    map[string]string{"a.yaml": "{{ .x }}", "b.yaml": "ok", "c.yaml": "\n{{ .y }}{{ .z }}"},
			problems: []string{`a.yaml, line 1: .x: the value "x" does not exist. If it is optional, use if or default`, `c.yaml, line 2: .y: the value "y" does not exist. If it is optional, use if or default`},
		},
		"all files that are no templates are named, before any is evaluated": {
			files:    map[string]string{"a.yaml": "{{ if }}", "b.yaml": "{{ .x }}", "c.yaml": "\n{{ end }}"},
			problems: []string{"a.yaml, line 1: missing value for if", "c.yaml, line 2: unexpected {{end}}"},
		},
		"an error in a template of another file": {
			files: map[string]string{"_h.tpl": "\n{{ define \"x\" }}\n{{ .a }}{{ end }}", "a.yaml": "\n\n\n{{ include \"x\" . }}", "b.yaml": `{{ template "x" . }}`, "c.yaml": "\n{{ tpl \"\\n{{ include \\\"x\\\" . }}\" . }}"},
			problems: []string{
				`a.yaml, line 4: in _h.tpl, line 3: .a: the value "a" does not exist. If it is optional, use if or default`,
				`b.yaml: in _h.tpl, line 3: .a: the value "a" does not exist. If it is optional, use if or default`,
				`c.yaml, line 2: in the argument of tpl, line 2: in _h.tpl, line 3: .a: the value "a" does not exist. If it is optional, use if or default`,
			},
		},
		"recursion ends": {
			files: map[string]string{
				"a": `{{ define "x" }}{{ include "x" . }}{{ end }}{{ include "x" . }}`, "b": `{{ define "y" }}{{ template "y" . }}{{ end }}{{ template "y" . }}`,
				"c": `{{ define "z" }}{{ tpl "{{ include \"z\" . }}" . }}{{ end }}{{ include "z" . }}`,
			},
			problems: []string{
				`a, line 1: in line 1: in line 1: in line 1: in line 1: in line 1: …: templates include each other more than 1000 levels deep`,
				`b, line 1: templates include each other more than 1000 levels deep`,
				`c, line 1: in line 1: in the argument of tpl, line 1: in line 1: in the argument of tpl, line 1: in line 1: …: templates include each other more than 1000 levels deep`,
			},
		},
		"loops end": {
			files:    map[string]string{"a": "{{ range 9223372036854775807 }}{{ end }}"},
			problems: []string{`a, line 1: the template takes more than 50000 steps. Check it for an endless loop`},
		},
		"a turn that ends with continue counts": {
			files:    map[string]string{"a": "{{ range 9223372036854775807 }}{{ continue }}{{ end }}"},
			problems: []string{`a, line 1: the template takes more than 50000 steps. Check it for an endless loop`},
		},
		"output is bounded": {
			files: map[string]string{
				"a": `{{ $x := repeat 1000000 "x" }}{{ range until 70 }}{{ $x }}{{ end }}`, "b": `{{ $x := "x" }}{{ range until 64 }}{{ $x = print $x $x }}{{ end }}`,
				"c": `{{ $x := list 1 }}{{ range until 64 }}{{ $x = list $x $x }}{{ end }}{{ $x }}`, "d": `{{ $x := dict }}{{ $_ := set $x "y" (list $x) }}{{ $x }}`,
			},
			problems: []string{
				"a, line 1: the output is larger than 64 MiB", "b, line 1: print: the string would be larger than 64 MiB",
				"c, line 1: the output is larger than 64 MiB", "d, line 1: set: the map would contain itself",
			},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := input(test.files)
			in.Values, in.steps = test.values, 50_000
			if test.path != "" {
				in.Path = test.path
			}
			result, err := Evaluate(t.Context(), in)
			wantErrors(t, err, test.problems...)
			if test.problems != nil {
				return
			}
			got := contents(t, result)
			maps.DeleteFunc(got, func(name, _ string) bool { return !test.outside && !result.Covers(name) })
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("files (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(test.notes, result.Notes); diff != "" {
				t.Errorf("notes (-want +got):\n%s", diff)
			}
			if err := fstest.TestFS(result.FS, slices.Collect(maps.Keys(test.want))...); err != nil {
				t.Error(err)
			}
		})
	}
}
