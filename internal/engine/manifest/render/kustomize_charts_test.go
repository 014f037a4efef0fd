package render

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// withCharts is an overlay whose base has entries of helmCharts.
func withCharts(t *testing.T, entries, template string) spec.Input {
	t.Helper()
	return spec.Input{
		Files: spec.Files{Path: "prod", FS: needed(t, source.Files{
			"prod/kustomization.yaml":          "{namespace: shop, namePrefix: prod-, resources: [../base]}",
			"base/kustomization.yaml":          "helmCharts: [" + entries + "]",
			"base/one.yaml":                    "{a: one, deep: {b: one}}",
			"base/two.yaml":                    "{deep: {c: two}, list: [two], big: null}",
			"base/charts/app/Chart.yaml":       "{apiVersion: v2, name: app, version: 1.0.0}",
			"base/charts/app/values.yaml":      "{a: chart, big: 12345678, list: [chart], deep: {b: chart, c: chart}}",
			"base/charts/app/templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}\n" + template,
		}, "prod")},
		Release: spec.Release{Namespace: "default", Revision: 1, IsInstall: true},
	}
}

func TestHelmChartsAreThoseOfKustomize(t *testing.T) {
	in := withCharts(t, `{name: app},
		{name: app, releaseName: files, namespace: own, valuesFile: one.yaml, additionalValuesFiles: [two.yaml], apiVersions: [x/v1]},
		{name: app, releaseName: override, valuesFile: one.yaml, valuesInline: {deep: {b: inline}, a: null}},
		{name: app, releaseName: merge, valuesInline: {a: inline, new: inline}, valuesMerge: merge},
		{name: app, releaseName: replace, valuesFile: one.yaml, valuesInline: {list: []}, valuesMerge: replace}`,
		`  namespace: {{ .Release.Namespace }}
data: {v: {{ toJson .Values | quote }}, big: "{{ .Values.big }}", x: "{{ .Capabilities.APIVersions.Has "x/v1" }}", word: "on"}`)
	command := exec.CommandContext(t.Context(), testneed.Program(t, "kustomize"), "build", "--enable-helm", "--helm-command",
		testneed.Program(t, "helm3"), "prod")
	command.Dir = t.TempDir()
	if err := os.CopyFS(command.Dir, in.Files.FS); err != nil {
		t.Fatal(err)
	}
	text, err := command.CombinedOutput()
	want, invalid := object.Decode(object.Origin{}, text)
	if err != nil || invalid != nil {
		t.Fatalf("%v, %v: %s", err, invalid, text)
	}
	if diff := cmp.Diff(objectsOf(&spec.Output{Manifests: want}), objectsOf(mustRender(t, in))); diff != "" {
		t.Error(diff)
	}
}

func TestHelmChartsKeepTheirOwnPasswords(t *testing.T) {
	in := withCharts(t, "{name: app, releaseName: a}, {name: app, releaseName: b}", `data: {v: "{{ randAlpha 20 }}"}`)
	first := mustRender(t, in)
	in.Generated = first.Generated
	second := mustRender(t, in)
	if len(first.Generated) != 2 || len(first.Nondeterministic) != 2 || len(second.Nondeterministic) != 0 || !cmp.Equal(objectsOf(first), objectsOf(second)) {
		t.Errorf("first %+v, then %+v", first, second)
	}
}

func TestHelmChartsRunHooksAtTheirTime(t *testing.T) {
	out := mustRender(t, withCharts(t, "{name: app, releaseName: a}, {name: app, skipHooks: true}", "  annotations: {helm.sh/hook: pre-delete}"))
	if len(out.Manifests) != 0 || len(out.Hooks) != 1 || out.Hooks[0].ID().Name != "prod-a" {
		t.Errorf("got %+v", out)
	}
}

func TestAdviceForAHelmChartInflationGenerator(t *testing.T) {
	const generator = "{apiVersion: builtin, kind: HelmChartInflationGenerator, metadata: {name: a}, name: app}"
	contents := map[string]string{
		"kustomization.yaml":          "generators: [generator.yaml]",
		"generator.yaml":              generator,
		"charts/app/Chart.yaml":       "{apiVersion: v2, name: app, version: 1.0.0}",
		"charts/app/values.yaml":      "{}",
		"charts/app/templates/a.yaml": configMap("a"),
	}
	_, err := new(Renderer).Render(t.Context(), files(t, contents))
	wantProblems(t, err, "List the chart under helmCharts instead")
	if strings.Contains(err.Error(), "--enable-helm") {
		t.Errorf("the error names a flag of kustomize: %v", err)
	}

	contents["kustomization.yaml"] = "helmCharts: [{name: app}]"
	if out := mustRender(t, files(t, contents)); len(out.Manifests) != 1 {
		t.Errorf("got %+v", out)
	}
}

func TestHelmChartsRefusals(t *testing.T) {
	for entry, want := range map[string]string{
		"{name: db, repo: 'https://charts.example'}": "set dependency_update = true",
		"{name: ../../../app}":                       "inside the source",
		"{name: app, valuesFile: none.yaml}":         `helmCharts: "none.yaml" does not exist`,
		"{name: app, valuesMerge: both}":             "must be override, merge or replace",
	} {
		_, err := new(Renderer).Render(t.Context(), withCharts(t, entry, ""))
		wantProblems(t, err, want)
	}
	_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{
		"kustomization.yaml": "resources: [a, b]", "a/kustomization.yaml": "{namespace: a, resources: [../c]}",
		"b/kustomization.yaml": "{namespace: b, resources: [../c]}",
		"c/kustomization.yaml": "helmCharts: [{name: app}]", "c/charts/app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
	}))
	wantProblems(t, err, `used in the namespaces "a" and "b"`)
}
