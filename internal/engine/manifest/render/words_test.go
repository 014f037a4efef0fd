package render

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// A manifest means the same whether or not a kustomization.yaml lies beside it.
func TestPlainWordsMeanWhatTheyMeanToKustomize(t *testing.T) {
	words := []string{
		"y", "Y", "n", "N", "yes", "Yes", "YES", "no", "No", "on", "On", "off", "OFF", "true", "True", "FALSE", "null", "~", "0644", "0o17", "1_000",
		"1:30", "1e3", "0x1F", `"yes"`, "'no'", "!!str yes", "yes # y", "yes y", "-y", "y: n", "[y, n,yes]", "{y: n}", "[on,off ]",
		"|\n    yes\n    no", "yes\r", "\"ä\"\n  w: [ä, y]", "&a x\n  w: *a",
	}
	for _, word := range words {
		if strings.HasPrefix(word, "y:") {
			word = "\n    " + word
		}
		t.Run(word, func(t *testing.T) {
			manifest := "apiVersion: example.org/v1\nkind: Thing\nmetadata:\n  name: no\nspec:\n  on: 1\n  v: " + word + "\n---\n" +
				"apiVersion: example.org/v1\nkind: Thing\nmetadata: {name: n, labels: {y: y}}\n"
			plain := fstest.MapFS{"a.yaml": {Data: []byte(manifest)}}
			kustomized := fstest.MapFS{"a.yaml": plain["a.yaml"], "kustomization.yaml": {Data: []byte("resources: [a.yaml]")}}
			var contents []any
			for _, files := range []fstest.MapFS{plain, kustomized} {
				out, err := new(Renderer).Render(t.Context(), spec.Input{
					Files:   spec.Files{FS: files},
					Release: spec.Release{Name: "c", Namespace: "ns"},
				})
				if err != nil {
					t.Fatal(err)
				}
				var objects []any
				for _, manifest := range out.Manifests {
					objects = append(objects, manifest.Object.Object)
				}
				contents = append(contents, objects)
			}
			if diff := cmp.Diff(contents[1], contents[0]); diff != "" {
				t.Errorf("kustomize (-), plain (+):\n%s", diff)
			}
		})
	}
}

// In a chart the words are what they are to Helm.
func TestPlainWordsOfATemplateAreBooleans(t *testing.T) {
	out, err := new(Renderer).Render(t.Context(), spec.Input{
		Release: spec.Release{Name: "c", Namespace: "ns"},
		Files: spec.Files{FS: fstest.MapFS{
			"Chart.yaml":       {Data: []byte("apiVersion: v2\nname: x\nversion: 1.0.0\n")},
			"templates/a.yaml": {Data: []byte("apiVersion: example.org/v1\nkind: Thing\nmetadata: {name: a}\nspec: {v: yes}\n")},
		}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]any{"v": true}, out.Manifests[0].Object.Object["spec"]); diff != "" {
		t.Error(diff)
	}
}

func TestErrorsKeepTheirPlaceBesideQuotedWords(t *testing.T) {
	_, err := new(Renderer).Render(t.Context(), spec.Input{
		Release: spec.Release{Name: "c", Namespace: "ns"},
		Files: spec.Files{FS: fstest.MapFS{
			"a.yaml": {Data: []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: y}\n---\nkind: [n\nx: y\n")},
		}},
	})
	if err == nil || !strings.Contains(err.Error(), "document 2") || strings.Contains(err.Error(), "document 1") {
		t.Error(err)
	}
}
