package helm

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// composedCall generates a value, although no text of the chart shows that.
const composedCall = `{{ tpl (print "{" "{ rand" "Alpha 20 }" "}") . }}`

func inputOf(template string) spec.Input {
	return spec.Input{
		Files: spec.Files{FS: fstest.MapFS{
			"Chart.yaml":          {Data: []byte("{apiVersion: v2, name: app, version: 1.0.0}")},
			"templates/NOTES.txt": {Data: []byte(template)},
		}},
		Release: spec.Release{Name: "app", APIVersions: []string{"v1"}},
	}
}

func mustExecute(t *testing.T, cache *Cache, in spec.Input) *evaluation {
	t.Helper()
	r, err := newRelease(cache, in, tree.New(in.Files))
	if err != nil {
		t.Fatal(err)
	}
	e, err := r.evaluateWithRetries(time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return e
}

func TestWhenAnEvaluationIsReused(t *testing.T) {
	nothing := func(*spec.Input) {}
	serve := func(in *spec.Input) { in.Release.APIVersions = []string{"v1", "a/v1"} }
	store := func(in *spec.Input) { in.Generated = component.Generated{"other": {}} }
	create := func(in *spec.Input) {
		in.Lookup = func(lookup.Query) (map[string]any, error) { return map[string]any{"a": "b"}, nil }
	}
	for name, test := range map[string]struct {
		template string
		change   func(*spec.Input)
		reused   bool
	}{
		"tpl generates nothing":       {`{{ tpl "{{ 1 }}" . }}`, store, true},
		"a stored value is the same":  {`{{ uuidv4 }}{{ now }}`, nothing, true},
		"a composed call is stored":   {composedCall, nothing, true},
		"a value is missing":          {`{{ uuidv4 }}`, store, false},
		"another API is new":          {`{{ .Capabilities.APIVersions.Has "b/v1" }}`, serve, true},
		"an asked API is new":         {`{{ .Capabilities.APIVersions.Has "a/v1" }}`, serve, false},
		"printed capabilities stay":   {`{{ toJson .Capabilities }}`, nothing, true},
		"printed capabilities change": {`{{ toJson .Capabilities }}`, serve, false},
		"a lookup finds the same":     {`{{ lookup "v1" "Secret" "a" "b" }}`, nothing, true},
		"a lookup finds a new object": {`{{ lookup "v1" "Secret" "a" "b" }}`, create, false},
		"the revision always counts":  {"", func(in *spec.Input) { in.Release.Revision++ }, false},
		"the operation always counts": {"", func(in *spec.Input) { in.Release.IsInstall = true }, false},
	} {
		var cache Cache
		in := inputOf(test.template)
		in.Generated = mustExecute(t, &cache, in).generated(nil)
		first := mustExecute(t, &cache, in)
		test.change(&in)
		if reused := mustExecute(t, &cache, in) == first; reused != test.reused {
			t.Errorf("%s: reused is %v", name, reused)
		}
	}
}

func TestNewValuesAreNeverReused(t *testing.T) {
	for _, template := range []string{`{{ uuidv4 }}`, composedCall} {
		var cache Cache
		first := mustExecute(t, &cache, inputOf(template)).texts()
		if maps.Equal(first, mustExecute(t, &cache, inputOf(template)).texts()) {
			t.Errorf("%s gives %v twice", template, first)
		}
	}
}

func TestAComposedCallKeepsItsValueWhenTheChartShowsAnother(t *testing.T) {
	first := mustExecute(t, &Cache{}, inputOf("a: "+composedCall))
	next := inputOf("a: " + composedCall + `{{ $id := uuidv4 }}`)
	next.Generated = first.generated(nil)
	if diff := cmp.Diff(first.texts(), mustExecute(t, &Cache{}, next).texts()); diff != "" {
		t.Error(diff)
	}
}

// observers are parts of templates. Some change what they have read.
var observers = []string{
	`{{ toJson .Release }} {{ .Capabilities.KubeVersion }}`,
	`{{ .Values.a }} {{ typeOf .Values.a }} {{ $_ := set .Values "a" "x" }}`,
	`{{ if .Capabilities.APIVersions.Has "a/v1" }}{{ .Capabilities.APIVersions.Has "b/v1" }}{{ end }}`,
	`{{ tpl "{{ .Capabilities.APIVersions }}" . }}`,
	`{{ if .Capabilities.APIVersions.Has "b/v1" }}{{ toJson .Capabilities }}{{ end }}`,
	`{{ $found := lookup "v1" "Secret" "ns" "x" }}{{ $found }} {{ typeOf $found.a }} {{ $_ := set $found "a" "x" }}`,
	`{{ with lookup "v1" "Secret" "ns" "y" }}{{ lookup "v1" "Secret" "ns" (toString .a) }}{{ end }}`,
	`{{ if not (lookup "v1" "Secret" "ns" "x") }}{{ randAlpha 20 }}{{ end }}`,
	`{{ now }} {{ uuidv4 }}`,
	composedCall,
}

// rendering is all that a caller learns from [Render].
type rendering struct {
	Output  *spec.Output
	Error   string
	Lookups []string
	Asked   []component.AskedAPIs
}

// renderAmong renders with a cluster that has one field for each object.
func renderAmong(t *testing.T, cache *Cache, in spec.Input, objects map[string]any) (seen rendering) {
	in.NoteAPIs = func(asked component.AskedAPIs) { seen.Asked = append(seen.Asked, asked) }
	in.Lookup = func(q lookup.Query) (map[string]any, error) {
		if !slices.Contains(seen.Lookups, q.Name) {
			seen.Lookups = append(seen.Lookups, q.Name)
		}
		switch objects[q.Name] {
		case nil:
			return nil, nil
		case "forbidden":
			return nil, errors.New("forbidden")
		}
		return map[string]any{"a": objects[q.Name]}, nil
	}
	out, err := Render(t.Context(), cache, in, tree.New(in.Files))
	seen.Output = out
	seen.Error = fmt.Sprint(err)
	return seen
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// changeOne changes one thing that templates can observe.
func changeOne(random *rand.Rand, in *spec.Input, objects map[string]any) {
	value := oneOf[any](random, nil, nil, int64(1), 1.0, "x", "forbidden")
	oneOf(random,
		func() { objects["x"] = value },
		func() { objects["y"] = value },
		func() { in.Values = map[string]any{"a": value} },
		func() { in.Generated = nil },
		func() { in.Release.APIVersions = []string{oneOf(random, "v1", "a/v1"), oneOf(random, "b/v1", "c/v1")} },
		func() { in.Release.Revision = random.IntN(2) },
		func() { in.Release.IsInstall = !in.Release.IsInstall },
		func() { in.Release.Namespace = oneOf(random, "a", "b") },
		func() { in.Release.KubeVersion = oneOf(random, "1.30.0", "1.31.0") },
	)()
}

// TestReuseChangesNoRendering compares a cache that has a random history with an empty one.
func TestReuseChangesNoRendering(t *testing.T) {
	for _, seed := range testneed.Seeds(100, 1, 2, 3) {
		random := rand.New(rand.NewPCG(seed, 0))
		for _, template := range observers {
			template += "\n" + oneOf(random, observers...)
			in := inputOf(template)
			in.Helm.Version = oneOf(random, 3, 4)
			objects := map[string]any{}
			var cache Cache
			for step := range 40 {
				changeOne(random, &in, objects)
				// New values are random, so both sides get them from a rendering before.
				if out := renderAmong(t, &Cache{}, in, objects).Output; out != nil {
					in.Generated = out.Generated
				}
				if diff := cmp.Diff(renderAmong(t, &Cache{}, in, objects), renderAmong(t, &cache, in, objects)); diff != "" {
					t.Fatalf("seed %d, step %d of %s (-want +got):\n%s", seed, step, template, diff)
				}
				cache.Forget()
			}
		}
	}
}
