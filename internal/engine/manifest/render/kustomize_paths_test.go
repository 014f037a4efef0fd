package render

import (
	"strings"
	"testing"
)

// Kustomize joins paths with the separator of the system, so these tests matter on Windows.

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
