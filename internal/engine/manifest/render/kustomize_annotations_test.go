package render

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/kustomize"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

func mapWithMetadata(metadata string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, " + metadata + "}}\n"
}

func kustomizationOf(t *testing.T, manifests string) spec.Input {
	t.Helper()
	return files(t, map[string]string{"kustomization.yaml": "resources: [a.yaml]", "a.yaml": manifests})
}

func TestKustomizeMakesStringsOfAnnotations(t *testing.T) {
	for name, c := range map[string]struct{ manifests, want string }{
		"a boolean":             {mapWithMetadata("annotations: {x: true}"), "true"},
		"a port":                {mapWithMetadata("annotations: {x: 9090}"), "9090"},
		"a version keeps its 0": {mapWithMetadata("annotations: {x: 1.10}"), "1.10"},
		"an alias":              {mapWithMetadata("annotations: {port: &port 80, x: *port}"), "80"},
		"an item of a List":     {"{apiVersion: v1, kind: List, items: [" + mapWithMetadata("annotations: {x: true}") + "]}", "true"},
	} {
		t.Run(name, func(t *testing.T) {
			remote := files(t, map[string]string{"kustomization.yaml": "resources: [https://files.example/a.yaml]"})
			remote.Fetch = func(context.Context, string) ([]byte, error) { return []byte(c.manifests), nil }
			if !kustomize.MayBeManifests([]byte(c.manifests)) {
				t.Error("a download would not count as manifests")
			}

			for _, in := range []spec.Input{kustomizationOf(t, c.manifests), remote} {
				got := manifest(t, mustRender(t, in), "ConfigMap/a").Object.GetAnnotations()["x"]
				if diff := cmp.Diff(c.want, got); diff != "" {
					t.Error(diff)
				}
			}
		})
	}
}

func TestOtherUnquotedMetadataIsRefused(t *testing.T) {
	const notAString = `the value of "x" must be a string`
	unquoted := mapWithMetadata("annotations: {x: true}")
	const plugin = "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p, annotations: {x: true}}, " +
		"path: 'https://files.example/patch.yaml'}"
	for name, c := range map[string]struct {
		in   spec.Input
		want string
	}{
		"a label":                    {kustomizationOf(t, mapWithMetadata("labels: {x: true}")), notAString},
		"a map, which would be lost": {kustomizationOf(t, mapWithMetadata("annotations: {x: {a: b}}")), notAString},
		"a list":                     {kustomizationOf(t, mapWithMetadata("annotations: {x: [a]}")), notAString},
		"a plain folder":             {files(t, map[string]string{"a.yaml": unquoted}), notAString},
		"a chart":                    {helmChart(t, map[string]string{"templates/a.yaml": unquoted}), notAString},
		"a plugin among the resources is still checked": {kustomizationOf(t, plugin), "is a remote file"},
		"so is a transformer": {
			files(t, map[string]string{"kustomization.yaml": "transformers: [a.yaml]", "a.yaml": plugin}), "is a remote file",
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := new(Renderer).Render(t.Context(), c.in)
			wantProblems(t, err, c.want)
		})
	}
}
