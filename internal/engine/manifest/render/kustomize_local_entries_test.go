package render

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// TestNoRepositoryIsCloned: whatever an entry looks like, kustomize must not
// take it for a repository, for which it would run git.
func TestNoRepositoryIsCloned(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the program on PATH is a shell script")
	}
	const address = "file:///none?ref=v1"
	tests := map[string]map[string]string{
		"a file of that name has an object twice": {"kustomization.yaml": "resources: [a.yaml, '" + address + "']\n"},
		"a resource with a line break":            {"kustomization.yaml": "resources: [\"" + address + "\\n\"]\n"},
		"a generator with a line break":           {"kustomization.yaml": "resources: [a.yaml]\ngenerators: [\"" + address + "\\n\"]\n"},
		"a transformer with a line break":         {"kustomization.yaml": "resources: [a.yaml]\ntransformers: [\"" + address + "\\n\"]\n"},
		"a validator with a line break":           {"kustomization.yaml": "resources: [a.yaml]\nvalidators: [\"" + address + "\\n\"]\n"},
		"a component with a line break":           {"kustomization.yaml": "resources: [a.yaml]\ncomponents: [\"" + address + "\\n\"]\n"},
		"a base in another spelling":              {"kustomization.yaml": "resources: [a.yaml]\nBases: ['" + address + "']\n"},
	}
	for name, contents := range tests {
		t.Run(name, func(t *testing.T) {
			bin, ran := t.TempDir(), filepath.Join(t.TempDir(), "ran")
			if err := os.WriteFile(filepath.Join(bin, "git"), []byte("#!/bin/sh\necho \"$@\" >> "+ran+"\nexit 1\n"), 0o755); err != nil {
				t.Fatal(err)
			}
			t.Setenv("PATH", bin)
			contents["a.yaml"], contents["file:/none?ref=v1"] = configMap("a"), configMap("a")
			_, err := new(Renderer).Render(t.Context(), files(t, contents))
			t.Log(err)
			if arguments, err := os.ReadFile(ran); err == nil {
				t.Errorf("kustomize ran git %s", arguments)
			}
		})
	}
}

func TestAnEmptyListIsNoEmptyKustomization(t *testing.T) {
	const component = "kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\n"
	for name, test := range map[string]struct {
		field, text string
		isRefused   bool
	}{
		"a base has no resources":          {field: "resources", text: "resources: []"},
		"a base has no labels":             {field: "resources", text: "commonLabels: {}"},
		"a component has no patches":       {field: "components", text: component + "patches: []"},
		"a base has only its kind":         {field: "resources", text: "kind: Kustomization", isRefused: true},
		"the resources of a base are null": {field: "resources", text: "resources:", isRefused: true},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := new(Renderer).Render(t.Context(), files(t, map[string]string{
				"kustomization.yaml":       "configMapGenerator: [{name: a}]\n" + test.field + ": [later]",
				"later/kustomization.yaml": test.text,
			}))
			if test.isRefused {
				if err == nil || !strings.Contains(err.Error(), "kustomization.yaml is empty") {
					t.Errorf("got %v", err)
				}
				return
			}
			if err != nil || len(out.Manifests) != 1 {
				t.Errorf("got %+v, %v", out, err)
			}
		})
	}
}
