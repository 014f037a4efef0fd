package render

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

func TestOriginAnnotationsHaveSlashes(t *testing.T) {
	out := mustRender(t, files(t, map[string]string{
		"kustomization.yaml":          "resources: [apps/web]\nbuildMetadata: [originAnnotations, transformerAnnotations]",
		"apps/web/kustomization.yaml": "resources: [a.yaml]\nnameSuffix: x",
		"apps/web/a.yaml":             configMap("a"),
	}))
	annotations := manifest(t, out, "ConfigMap/ax").Object.GetAnnotations()
	for name, want := range map[string]string{
		"config.kubernetes.io/origin":                "path: apps/web/a.yaml\n",
		"alpha.config.kubernetes.io/transformations": "configuredIn: apps/web/kustomization.yaml\n",
	} {
		if !strings.Contains(annotations[name], want) {
			t.Errorf("%s is %q, want %q in it", name, annotations[name], want)
		}
	}
}

func TestErrorsOfKustomizeHaveSlashes(t *testing.T) {
	_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{
		"kustomization.yaml":             "resources: [my apps/web]",
		"my apps/web/kustomization.yaml": "secretGenerator: [{name: s, behavior: merge}]",
	}))
	if err == nil || !strings.Contains(err.Error(), "in my apps/web: ") {
		t.Errorf("got %v", err)
	}
}

func TestABaseMayHaveNamesThatWindowsReserves(t *testing.T) {
	for entry, want := range map[string]bool{"aux": false, "../nul/a:b.yaml": false, "../../a": true, filepath.Join("..", "..", "b"): true} {
		if got := leavesBase(basesFolder+"/1/app", entry); got != want {
			t.Errorf("%s leaves the base: %v, want %v", entry, got, want)
		}
	}
}
