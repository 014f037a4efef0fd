package desired

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsGetTheMarksOfHelm(t *testing.T) {
	for name, c := range map[string]struct {
		part                      string
		asks, isOwned, isExpected bool
		want                      string
	}{
		"an object of the component":  {"{}", true, true, false, "web"},
		"one that is still to create": {"{}", true, false, true, "web"},
		"an object of others":         {"{}", true, false, false, ""},
		"the source is no chart":      {"{}", false, true, false, ""},
		"a hook":                      {testinput.Annotation("helm.sh/hook", "pre-install"), true, true, false, ""},
		"one that names a release":    {testinput.Annotation(object.ReleaseNameAnnotation, "old"), true, true, false, "old"},
	} {
		live := testinput.Object(aSecret, c.part).Object
		marks := &helmMarks{
			releaseName: "web",
			owns:        func(*unstructured.Unstructured) bool { return c.isOwned },
			expects:     func(object.ID) bool { return c.isExpected },
		}
		ask := marks.wrapLookup(func(q lookup.Query) (map[string]any, error) {
			if q.Name == "" {
				return map[string]any{"items": []any{live}}, nil
			}
			return live, nil
		})
		releaseOf := func(answer any) string {
			release, _ := jsonvalue.At(answer, "metadata", "annotations", object.ReleaseNameAnnotation).(string)
			return release
		}

		single, _ := ask(lookup.Query{Name: "login", HelmMarks: c.asks})
		if releaseOf(single) != c.want || marks.shown.Load() != (c.want == "web") {
			t.Errorf("%s: got %v", name, single)
		}
		// A list has no object that is still to create.
		list, _ := ask(lookup.Query{HelmMarks: c.asks})
		if inList := releaseOf(jsonvalue.Items(list["items"])[0]); (inList == c.want) == c.isExpected {
			t.Errorf("%s: a list has %v", name, list)
		}
	}
}

func TestWhichAnnotationsOfHelmAreCopies(t *testing.T) {
	annotated := func(annotations string) string {
		return "metadata: {annotations: " + strings.NewReplacer(
			"NAME", object.ReleaseNameAnnotation+": web", "SPACE", object.ReleaseNamespaceAnnotation+": app").Replace(annotations) + "}"
	}
	for name, c := range map[string]struct{ rendered, original, want string }{
		"both are copied":           {annotated("{NAME, SPACE}"), "{}", "{}"},
		"the chart writes one":      {annotated("{NAME, SPACE}"), annotated("{NAME}"), annotated("{NAME}")},
		"another one is copied too": {annotated("{NAME, note: a}"), "{}", annotated("{note: a}")},
		"the chart has a null":      {annotated("{NAME}"), annotated("null"), annotated("null")},
		"a pod has the copy":        {"spec: {" + annotated("{NAME}") + "}", "{}", "spec: {metadata: {}}"},
	} {
		manifest := object.Manifest{Object: testinput.Object(aSecret, c.rendered)}
		removeCopiedAnnotations(manifest, testinput.Object(aSecret, c.original).Object)
		if diff := cmp.Diff(testinput.Object(aSecret, c.want), manifest.Object); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestAChartKeepsOnlyTheAnnotationsOfHelmThatItWritesItself(t *testing.T) {
	c := chartWith(`{apiVersion: v1, kind: ConfigMap, metadata: {name: own, annotations: {meta.helm.sh/release-name: web}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: copy, annotations: {{ (lookup "v1" "Secret" "app" "login").metadata.annotations | toJson }} }}`)
	in, err := offline().InputOf(t.Context(), Request{Component: c, Inputs: &inputs.Set{Source: c.Source}})
	if err != nil {
		t.Fatal(err)
	}
	marks := &helmMarks{releaseName: "web", expects: func(object.ID) bool { return true }}
	in.Lookup = marks.wrapLookup(lookupAmong(testinput.Object(aSecret)))

	out, err := marks.render(t.Context(), in)
	if err != nil || !marks.shown.Load() {
		t.Fatalf("the chart has seen no marks: %v", err)
	}
	got := map[string]int{}
	for _, manifest := range out.Manifests {
		got[manifest.ID().Name] = len(manifest.Object.GetAnnotations())
	}
	if diff := cmp.Diff(map[string]int{"own": 1, "copy": 0}, got); diff != "" {
		t.Error(diff)
	}
}
