package kustomize

import (
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// Kustomize joins paths with the separator of the system, so these tests matter on Windows.

func TestKustomizeOnlyReadsLocalEntries(t *testing.T) {
	source := fstest.MapFS{"app/kustomization.yaml": {Data: []byte("resources: [github.com/org/repo]")}}
	text, err := sourceFiles{source: source}.ReadFile(filepath.Join(sourceRoot, "app", "kustomization.yaml"))
	if err != nil || !strings.Contains(string(text), `"./github.com/org/repo"`) {
		t.Errorf("got %s, %v", text, err)
	}
}

func TestABaseMayHaveNamesThatWindowsReserves(t *testing.T) {
	for entry, want := range map[string]bool{"aux": false, "../nul/a:b.yaml": false, "../../a": true, filepath.Join("..", "..", "b"): true} {
		if got := leavesBase(BasesFolder+"/1/app", entry); got != want {
			t.Errorf("%s leaves the base: %v, want %v", entry, got, want)
		}
	}
}
