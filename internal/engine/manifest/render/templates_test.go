package render

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// configMapOf is a template of a ConfigMap with some data.
func configMapOf(name, data string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + name + "\ndata:\n" + data
}

func TestTemplatesOf(t *testing.T) {
	argo := configMapOf("argo", "  a: '{{ $labels.pod }} {{ .Field }} ${NAME} $$ {{ workflow.name }} {{'\n")
	tests := map[string]struct {
		files  map[string]string
		values map[string]any
		path   string
		want   []string
		data   string
	}{
		"neither values nor settings: files stay as they are": {
			files: map[string]string{"a.yaml": argo}, want: []string{"ConfigMap/argo from a.yaml, document 1, line 1"},
			data: "{{ $labels.pod }} {{ .Field }} ${NAME} $$ {{ workflow.name }} {{",
		},
		"neither values nor settings, in a kustomization": {
			files: map[string]string{"a.yaml": argo, "kustomization.yaml": "resources: [a.yaml]"},
			want:  []string{"ConfigMap/argo from a.yaml, document 1, line 1"},
			data:  "{{ $labels.pod }} {{ .Field }} ${NAME} $$ {{ workflow.name }} {{",
		},
		"values: all files are templates": {
			files: map[string]string{"a.yaml": configMapOf("{{ name }}", "  a: {{ .a | quote }}\n")}, values: map[string]any{"a": "1"},
			want: []string{"ConfigMap/shop from a.yaml, document 1, line 1"}, data: "1",
		},
		"values that are empty: all files are templates": {
			files: map[string]string{"a.yaml": configMapOf("{{ name }}", "  a: \"{{ 1 }}\"\n")}, values: map[string]any{},
			want: []string{"ConfigMap/shop from a.yaml, document 1, line 1"}, data: "1",
		},
		"empty settings: all files are templates": {
			files: map[string]string{"a.yaml": configMapOf("{{ name }}", "  a: \"{{ 1 }}\"\n"), ".component-config.yaml": ""},
			want:  []string{"ConfigMap/shop from a.yaml, document 1, line 1"}, data: "1",
		},
		"a suffix: other files stay as they are": {
			files: map[string]string{"a.yaml": argo, ".component-config.yaml": "templateSuffix: .tpl", "b.yaml.tpl": "{{ if true }}\n" +
				configMapOf("{{ name }}", "  a: b\n") + "{{ end }}"}, values: map[string]any{"a": "1"},
			want: []string{"ConfigMap/argo from a.yaml, document 1, line 1", "ConfigMap/shop from b.yaml.tpl, document 1, line 1"},
			data: "{{ $labels.pod }} {{ .Field }} ${NAME} $$ {{ workflow.name }} {{",
		},
		"ignored files are no manifests": {
			files: map[string]string{
				"a.yaml": configMapOf("{{ name }}", "  a: {{ readFile \"b.yaml\" | quote }}\n"), ".component-ignore": "b.yaml",
				".component-config.yaml": "", "b.yaml": "{{ x",
			},
			want: []string{"ConfigMap/shop from a.yaml, document 1, line 1"}, data: "{{ x",
		},
		"an ignored file in a generated ConfigMap": {
			files: map[string]string{
				".component-config.yaml": "", ".component-ignore": "run.sh",
				"kustomization.yaml": "namespace: {{ namespace }}\nconfigMapGenerator:\n- name: {{ name }}\n  files: [a=run.sh]\ngeneratorOptions: " +
					"{disableNameSuffixHash: true}\n", "run.sh": "echo $$ ${X:-y} {{ .Field }}",
			},
			want: []string{"ConfigMap/shop/shop from kustomization.yaml"}, data: "echo $$ ${X:-y} {{ .Field }}",
		},
		"a kustomization with a suffix": {
			files: map[string]string{
				".component-config.yaml": "templateSuffix: .tpl", "kustomization.yaml.tpl": "resources: [a.yaml]\nnamePrefix: {{ name }}-\n",
				"a.yaml.tpl": configMapOf("a", "  a: {{ namespace }}\n"),
			},
			want: []string{"ConfigMap/shop-a from a.yaml.tpl, document 1, line 1"}, data: "shop",
		},
		"an included kustomization without a kustomization file": {
			files: map[string]string{
				"app/.component-config.yaml": "includedKustomizations: [../base]", "app/kustomization.yaml": "resources: [../base]\nnameSuffix: -x\n",
				"base/a.yaml": "\n" + configMapOf("{{ name }}", "  a: {{ .a }}\n"),
			},
			path: "app", values: map[string]any{"a": "b"}, want: []string{"ConfigMap/shop-x from base/a.yaml, document 1, line 1"}, data: "b",
		},
		"conditions may leave nothing": {
			files: map[string]string{"a.yaml": "{{ if .on }}" + configMapOf("a", "") + "{{ end }}"}, values: map[string]any{"on": false},
		},
		"several documents, each with its line": {
			files:  map[string]string{"a.yaml": "{{ range list \"a\" \"b\" }}\n---\n" + configMapOf("{{ . }}", "  a: b\n") + "{{ end }}"},
			values: map[string]any{"x": 1},
			want:   []string{"ConfigMap/a from a.yaml, document 1, line 3", "ConfigMap/b from a.yaml, document 2, line 3"}, data: "b",
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := files(t, test.files)
			in.Values, in.Files.Path = test.values, test.path
			out := mustRender(t, in)
			if diff := cmp.Diff(test.want, ids(out.Manifests)); diff != "" {
				t.Errorf("manifests (-want +got):\n%s", diff)
			}
			if len(out.Nondeterministic) > 0 {
				t.Errorf("unstable: %v", out.Nondeterministic)
			}
			if test.data == "" {
				return
			}
			data, _ := out.Manifests[0].Object.Object["data"].(map[string]any)
			if diff := cmp.Diff(test.data, data["a"]); diff != "" {
				t.Errorf("data (-want +got):\n%s", diff)
			}
		})
	}
}

const notEvaluated = ". This file contains {{, but it is not a template, because the component has no values. To evaluate it, set values = {}"

func TestTemplateProblems(t *testing.T) {
	tests := map[string]struct {
		files  map[string]string
		values map[string]any
		path   string
		want   []string
	}{
		"files that look like templates and are none": {
			files: map[string]string{"a.yaml": "metadata: {name: {{ name }}}", "b.yaml": "kind: X", "c.yaml": configMapOf("'{{ name }}'", "")},
			want: []string{
				notEvaluated,
				"b.yaml, document 1, line 1: apiVersion is missing",
				"ConfigMap/{{ name }}, from c.yaml, document 1, line 1: its name and namespace must not contain {{" + notEvaluated,
			},
		},
		"a kustomization of files that look like templates": {
			files: map[string]string{"a.yaml": "metadata: {name: {{ name }}}", "kustomization.yaml": "resources: [a.yaml]"},
			want:  []string{notEvaluated},
		},
		"an undefined variable": {
			files: map[string]string{"a.yaml": configMapOf("a", "  a: {{ .undefined }}\n"), ".component-config.yaml": ""},
			want:  []string{`a.yaml, line 6: .undefined: the value "undefined" does not exist`},
		},
		"other files are read all the same": {
			files: map[string]string{"a.yaml": "{{ .undefined }}", "b.yaml": "kind: X", ".component-config.yaml": ""},
			want:  []string{`a.yaml, line 1: .undefined: the value "undefined" does not exist`, "b.yaml, document 1, line 1: apiVersion is missing"},
		},
		"but not for a kustomization": {
			files: map[string]string{"a.yaml": "{{ .undefined }}", "kustomization.yaml": "resources: [a.yaml]", ".component-config.yaml": ""},
			want:  []string{`a.yaml, line 1: .undefined: the value "undefined" does not exist`},
		},
		"a kustomization file that cannot be evaluated": {
			files: map[string]string{"a.yaml": "x", "kustomization.yaml.tpl": "{{ .undefined }}", ".component-config.yaml": "templateSuffix: .tpl"},
			want:  []string{`kustomization.yaml.tpl, line 1: .undefined: the value "undefined" does not exist`},
		},
		"a template that gives no YAML": {
			files: map[string]string{
				"a.yaml": "{{- /* \n\n */ -}}\n" + configMapOf("a", "  {{ range .l }}\n  a: {{ . }}\n  {{ end }}\n"), "b.yaml": "a: [\n",
			},
			values: map[string]any{"l": []any{"x", "y: z"}},
			want: []string{
				`a.yaml, document 1, line 10: mapping values are not allowed in this context (in the text that is rendered from "a: {{ . }}")`,
				`b.yaml, document 1, line 1: yaml: line 1: did not find expected node content`,
			},
		},
		"a template that gives no object": {
			files: map[string]string{"a.yaml.x": "\n{{ name }}", ".component-config.yaml": "templateSuffix: .x"},
			want:  []string{"a.yaml.x, document 1, line 1: the document is not a Kubernetes object (not a map)"},
		},
		"a kustomization file that is none": {
			files: map[string]string{"kustomization.yaml.x": "\n\nresources: {{ name }}: a\n", ".component-config.yaml": "templateSuffix: .x"},
			want: []string{`kustomization.yaml.x, line 3: invalid Kustomization: ` +
				`mapping values are not allowed in this context (in the text that is rendered from "resources: {{ name }}: a")`},
		},
		"kustomize fails": {
			files: map[string]string{
				"kustomization.yaml.x": "resources: [a.yaml]\npatches: [{path: p.yaml}]\n", "a.yaml.x": configMapOf("{{ name }}", "  a: b\n"),
				"p.yaml.x": configMapOf("{{ namespace }}2", ""), ".component-config.yaml": "templateSuffix: .x",
			},
			want: []string{`kustomization.yaml.x: `},
		},
		"a kustomization that is not included": {
			files: map[string]string{"app/kustomization.yaml": "resources: [../base, none]", "base/kustomization.yaml": ""}, path: "app",
			values: map[string]any{"a": 1},
			want: []string{
				`app/kustomization.yaml: resources: "../base" is outside the folder with the templates. ` +
					`Add it to includedKustomizations in .component-config.yaml`,
				`app/kustomization.yaml: resources: "none" does not exist`,
			},
		},
		"the same object twice": {
			files: map[string]string{
				"a.yaml": "{{ range list 1 2 }}\n---\n" + configMapOf("a", "  a: \"{{ . }}\"\n") + "{{ end }}", ".component-config.yaml": "",
			},
			want: []string{"ConfigMap/a, from a.yaml, document 2, line 3: the object is also defined in a.yaml, document 1, line 3"},
		},
		"nothing to evaluate": {
			files: map[string]string{".component-config.yaml": ""}, want: []string{"the source contains no manifests"},
		},
		"values that have to be quoted": {
			files: map[string]string{
				"a.yaml": configMapOf("a", "  a: {{ .account }}\n"), "b.yaml": configMapOf("b", "  a: {{ .flag }}\n"),
				"c.yaml": configMapOf("c", "  a: {{ .ver }}\n"),
				"d.yaml": "apiVersion: v1\nkind: Secret\nmetadata:\n  name: d\nstringData:\n  a: {{ .ver }}\n", "e.yaml": "apiVersion: v1\nkind: " +
					"Secret\nmetadata:\n  name: e\n  labels:\n    a: {{ .account }}\n",
			},
			values: map[string]any{"account": "0999991", "flag": "yes", "ver": "2.4"},
			want: []string{
				`Secret/e, from e.yaml, document 1, line 1: metadata.labels: the value of "a" must be a string. Quote it.`,
				`ConfigMap/a, from a.yaml, document 1, line 1: data: the value of "a" must be a string. Quote it.`,
				`ConfigMap/c, from c.yaml, document 1, line 1: data: the value of "a" must be a string. Quote it.`,
				`Secret/d, from d.yaml, document 1, line 1: stringData: the value of "a" must be a string. Quote it.`,
			},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := files(t, test.files)
			in.Values, in.Files.Path = test.values, test.path
			_, err := new(Renderer).Render(t.Context(), in)
			wantProblems(t, err, test.want...)
			if err != nil && strings.Contains(err.Error(), "component.source") {
				t.Errorf("the error has a path of our own: %v", err)
			}
		})
	}
}

// TestQuotedValues: what a template quotes reaches the object exactly.
func TestQuotedValues(t *testing.T) {
	values := map[string]any{"account": "0999991", "flag": "yes", "ver": "2.4", "day": "2024-01-01", "big": json.Number("9007199254740993")}
	want := map[string]any{}
	var data strings.Builder
	for _, key := range slices.Sorted(maps.Keys(values)) {
		fmt.Fprintf(&data, "  %[1]s: {{ .%[1]s | quote }}\n", key)
		want[key] = fmt.Sprint(values[key])
	}
	custom := "apiVersion: ex.io/v1\nkind: Thing\nmetadata:\n  name: a\n  labels: {on: x}\nspec:\n  big: {{ .big }}\n"
	for name, more := range map[string]map[string]string{
		"plain":           {},
		"a kustomization": {"kustomization.yaml": "resources: [a.yaml, b.yaml]\nlabels: [{pairs: {x: {{ .ver | quote }}}}]\n"},
	} {
		t.Run(name, func(t *testing.T) {
			all := map[string]string{"a.yaml": configMapOf("a", data.String()), "b.yaml": custom}
			maps.Copy(all, more)
			in := files(t, all)
			in.Values = values
			out := mustRender(t, in)
			if diff := cmp.Diff(want, manifest(t, out, "ConfigMap/a").Object.Object["data"]); diff != "" {
				t.Errorf("data (-want +got):\n%s", diff)
			}
			thing := manifest(t, out, "Thing.ex.io/a").Object
			if diff := cmp.Diff(map[string]any{"big": int64(9007199254740993)}, thing.Object["spec"]); diff != "" {
				t.Errorf("spec (-want +got):\n%s", diff)
			}
			if thing.GetLabels()["on"] != "x" {
				t.Errorf("labels: %v", thing.GetLabels())
			}
		})
	}
	t.Run("a JSON patch that rounds", func(t *testing.T) {
		in := files(t, map[string]string{
			"b.yaml": custom, "kustomization.yaml": "resources: [b.yaml]\npatches: [{target: {kind: Thing}, patch: '[{\"op\": \"add\", \"path\": " +
				"\"/spec/a\", \"value\": \"b\"}]'}]\n",
		})
		in.Values = values
		out, err := new(Renderer).Render(t.Context(), in)
		if err != nil {
			wantProblems(t, err, "Thing.ex.io/a, from b.yaml, document 1, line 1: .spec.big: kustomize would change 9007199254740993 to "+
				"9007199254740992")
			return
		}
		spec, _ := out.Manifests[0].Object.Object["spec"].(map[string]any)
		if spec["big"] != int64(9007199254740993) {
			t.Errorf("spec: %v", spec)
		}
	})
}

func TestNondeterministicTemplates(t *testing.T) {
	tests := map[string]struct {
		files map[string]string
		want  map[string]component.Instability
	}{
		"random data, the clock, and a name": {
			files: map[string]string{
				"a.yaml": configMapOf("random", "  a: {{ randAlphaNum 20 }}\n"),
				"b.yaml": configMapOf("clock", "  a: {{ now | date \"2006-01-02\" | quote }}\n"), "c.yaml": configMapOf("stable", "  a: {{ name }}\n"),
				"d.yaml": configMapOf("x{{ randAlphaNum 20 | lower }}", "  a: b\n"),
				"e.yaml": configMapOf("ca", "  a: {{ (genCA \"a\" 1).Cert | b64enc }}\n"), "f.yaml": configMapOf("uuid", "  a: {{ uuidv4 }}\n"),
				"g.yaml": configMapOf("age", "  a: {{ ago 0 }}\n"),
			},
			want: map[string]component.Instability{
				"ConfigMap/random": component.NondeterministicContent, "ConfigMap/clock": component.NondeterministicContent, "ConfigMap/x": component.NondeterministicIdentity,
				"ConfigMap/ca": component.NondeterministicContent, "ConfigMap/uuid": component.NondeterministicContent, "ConfigMap/age": component.NondeterministicContent,
			},
		},
		"in a kustomization": {
			files: map[string]string{
				"kustomization.yaml": "resources: [a.yaml, b.yaml]\nconfigMapGenerator: [{name: generated, literals: [a={{ uuidv4 }}]}]\n",
				"a.yaml":             configMapOf("random", "  a: {{ randAlphaNum 20 }}\n"), "b.yaml": configMapOf("stable", "  a: {{ name }}\n"),
			},
			want: map[string]component.Instability{"ConfigMap/random": component.NondeterministicContent, "ConfigMap/generated": component.NondeterministicIdentity},
		},
		"what fails at another time": {
			files: map[string]string{
				"a.yaml": configMapOf("a", "  a: {{ if gt (now.Unix) (add (ago (toDate \"2006\" \"1970\") | len) 0 | int64) }}x{{ end }}{{ if ne "+
					"(now | date \"2006\") .year }}{{ fail \"it is over\" }}{{ end }}{{ uuidv4 }}\n"),
			},
			want: map[string]component.Instability{"ConfigMap/a": component.NondeterministicContent},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := files(t, test.files)
			in.Values = map[string]any{"year": thisYear()}
			got := map[string]component.Instability{}
			for id, instability := range mustRender(t, in).Nondeterministic {
				name, _, _ := strings.Cut(id.Name, "-")
				if strings.HasPrefix(id.Name, "x") {
					name = "x"
				}
				got[id.Kind+"/"+name] = instability
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("unstable (-want +got):\n%s", diff)
			}
		})
	}
}

// Nested components pin their source to that of the outer one.
func TestTemplatesFindTheSource(t *testing.T) {
	in := files(t, map[string]string{".component-config.yaml": "", "a.yaml": configMapOf("a",
		"  a: '{{ with component.Status }}{{ .LastAttemptedRevision }} {{ .LastAttemptedDigest }} {{ toJson . }}{{ end }}'\n")})
	in.Release.Revision, in.Component.SourceRevision, in.Component.SourceDigest = 2, "main@sha1:1", "sha256:2"
	output, err := new(Renderer).Render(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]any{"a": `main@sha1:1 sha256:2 {"revision":2}`}, output.Manifests[0].Object.Object["data"]); diff != "" {
		t.Error(diff)
	}
}

// TestTemplateInputs: what templates are told, and whom they ask.
func TestTemplateInputs(t *testing.T) {
	in := files(t, map[string]string{"a.yaml": configMapOf("a", `  a: >-
    {{ name }} {{ namespace }} {{ componentRevision }} {{ componentDigest }} {{ kubernetesVersion.GitVersion }} {{ len apiResources | lt 10 }}
    {{ (lookup "v1" "Pod" "a" "b").from }} {{ (localLookup "v1" "Pod" "a" "b").from }} {{ (lookupWithKubeConfig "v1" "Pod" "a" "b" "cfg").from }} {{ (lookupWithKubeConfig "v1" "Pod" "a" "b" "cfg").from }}
`), ".component-config.yaml": ""})
	in.Component.Digest = "sha256:1"
	in.Lookup = func(q lookup.Query) (map[string]any, error) {
		names := map[lookup.Cluster]string{lookup.Own: "target", lookup.Main: "local", lookup.Other: q.Kubeconfig}
		return map[string]any{"from": names[q.Cluster]}, nil
	}
	data := mustRender(t, in).Manifests[0].Object.Object["data"]
	if diff := cmp.Diff(map[string]any{"a": "shop shop 1 sha256:1 v1.37.0 true target local cfg cfg"}, data); diff != "" {
		t.Errorf("data (-want +got):\n%s", diff)
	}
}

func thisYear() string { return time.Now().UTC().Format("2006") }
