package render

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestRendererForgetsInputs: after any history, a renderer gives what a new one gives. The templates
// and the caller change everything that they can reach.
func TestRendererForgetsInputs(t *testing.T) {
	const text = `data: {a: {{ list .Values (typeOf .Values.count) .Chart.Keywords .Release | toJson | quote }}}
{{ $_ := set .Values.map "seen" 1 }}{{ $_ := sortAlpha .Chart.Keywords }}`
	random := rand.New(rand.NewPCG(1, 2))
	flip := func() bool { return random.IntN(4) == 0 }
	var renderer Renderer
	for step := range 100 {
		in := helmChart(t, map[string]string{
			"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0, keywords: [b, a], dependencies: [{name: sub, version: " +
				"1.0.0, alias: db, condition: wanted}]}",
			"values.yaml":                 "map: {}",
			"values.schema.json":          `{"properties": {"wrong": {"const": false}}}`,
			"templates/a.yaml":            configMap("a") + text,
			"crds/a.yaml":                 configMap(fmt.Sprint("crd-", flip())),
			"charts/sub/Chart.yaml":       "{apiVersion: v2, name: sub, version: 1.0.0}",
			"charts/sub/values.yaml":      "map: {}",
			"charts/sub/templates/b.yaml": configMap("b") + text,
		})
		in.Values, in.Helm.SkipSchema, in.Release.IsInstall = map[string]any{"wanted": !flip(), "wrong": flip(), "count": int64(1)}, flip(), flip()
		if flip() {
			in.Helm.Version = 4
		}
		if flip() {
			in.Helm.Integers = []string{"/count"}
		}
		want, wantErr := new(Renderer).Render(t.Context(), in)
		got, err := renderer.Render(t.Context(), in)
		renderer.Forget()
		if diff := cmp.Diff(want, got); diff != "" || fmt.Sprint(err) != fmt.Sprint(wantErr) {
			t.Fatalf("step %d: error %v, want %v (-want +got):\n%s", step, err, wantErr, diff)
		}
		if in.Values["wrong"] == true && !in.Helm.SkipSchema {
			wantProblems(t, err, "do not match the schema")
			continue
		}
		for _, manifest := range got.Manifests {
			manifest.Object.SetName("changed")
		}
	}
}

// TestRendererWorksOnce counts allocations, which do not depend on the speed of the machine.
func TestRendererWorksOnce(t *testing.T) {
	long := "list:\n" + strings.Repeat("- item\n", 2000)
	in := helmChart(t, map[string]string{"values.yaml": long, "crds/a.yaml": configMap("a") + long, "templates/b.yaml": configMap("b") + long})
	var renderer Renderer
	first := testing.AllocsPerRun(1, func() { mustRender(t, in) })
	again := testing.AllocsPerRun(1, func() { _, _ = renderer.Render(t.Context(), in) })
	if again > first/10 {
		t.Errorf("the first rendering allocates %.0f times, and the next one still %.0f times", first, again)
	}
}

func TestRenderingsShareOnlyTheSpecOfACRD(t *testing.T) {
	const fields = 2000
	in := helmChart(t, map[string]string{"crds/a.yaml": "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, " +
		"metadata: {name: a}, spec: {fields: [" + strings.Repeat("{type: string}, ", fields) + "]}}"})
	var renderer Renderer
	allocations := testing.AllocsPerRun(1, func() {
		out, err := renderer.Render(t.Context(), in)
		if err != nil {
			t.Fatal(err)
		}
		if name := out.Manifests[0].Object.GetName(); name != "a" {
			t.Errorf("the CRD has the name %q", name)
		}
		out.Manifests[0].Object.SetName("changed")
	})
	if allocations > fields {
		t.Errorf("the second rendering allocates %.0f times", allocations)
	}
}

func TestOnlyPassesThatCannotDifferAreLeftOut(t *testing.T) {
	for expression, random := range map[string]bool{
		`"text"`:                      false,
		`or "given" (randAlpha 20)`:   false,
		`randAlpha 20`:                true,
		`tpl (b64dec .Values.call) .`: true,
	} {
		out := mustRender(t, printing(t, expression, "call: e3sgdXVpZHY0IH19")) // {{ uuidv4 }}
		if nondeterministic := len(out.Nondeterministic) > 0; nondeterministic != random || out.Independent == random {
			t.Errorf("%s: unstable %v, independent %v", expression, nondeterministic, out.Independent)
		}
	}
}
