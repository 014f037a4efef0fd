package render

import (
	"os"
	"path/filepath"
	"runtime"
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
