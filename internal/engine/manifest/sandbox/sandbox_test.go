package sandbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sensitive"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// testPool makes a pool that is closed when the test ends.
func testPool(t testing.TB, limits Limits) *Pool {
	t.Helper()
	pool := NewPool(limits)
	t.Cleanup(pool.Close)
	return pool
}

// input makes an input of files by their names.
func input(t testing.TB, contents map[string]string) Input {
	t.Helper()
	artifact, err := source.Files(contents).Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return Input{Source: "files", Input: spec.Input{
		Files:   spec.Files{FS: artifact.FS},
		Release: spec.Release{Name: "shop", Namespace: "shop", Revision: 1, IsInstall: true},
	}}
}

func configMap(name string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n"
}

// publicSources are the charts and kustomizations of the corpus.
func publicSources(t testing.TB) map[string]spec.Input {
	t.Helper()
	corpus := testcorpus.Folder(t)
	var entries []struct {
		Name   string
		Builds []struct{ Command []string }
	}
	if err := json.Unmarshal(testcorpus.Index, &entries); err != nil {
		t.Fatal(err)
	}
	inputs := map[string]spec.Input{}
	for _, entry := range entries {
		if len(entry.Builds) == 0 || len(entry.Builds[0].Command) < 3 {
			continue
		}
		in := spec.Input{Release: spec.Release{Name: "demo", Namespace: "demo", Revision: 1, IsInstall: true}}
		var from source.Source
		if command := entry.Builds[0].Command; command[0] == "helm" {
			from = source.HelmChart{Path: filepath.Join(corpus, command[3])}
		} else {
			parts := strings.SplitN(command[2], "/", 4) // kustomizations/NAME/tree/PATH
			from, in.Files.Path = source.Directory{Path: filepath.Join(corpus, parts[0], parts[1], parts[2])}, parts[3]
		}
		artifact, err := from.Load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		in.Files.FS = artifact.FS
		inputs[entry.Name] = in
	}
	return inputs
}

// TestSameObjects: what public charts and kustomizations give is the same in the
// other process, to the last type of a number, errors included.
func TestSameObjects(t *testing.T) {
	for name, in := range publicSources(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			want, wantErr := new(sensitive.Renderer).Render(t.Context(), in)
			if wantErr == nil && len(want.Generated) > 0 {
				in.Generated = want.Generated
				want, wantErr = new(sensitive.Renderer).Render(t.Context(), in)
			}
			got, err := Render(t.Context(), Input{Input: in})
			if (err == nil) != (wantErr == nil) || err != nil && err.Error() != wantErr.Error() {
				t.Fatalf("the error is %v, want %v", err, wantErr)
			}
			if want == nil || len(want.Nondeterministic) > 0 {
				return
			}
			want.Notes, got.Notes = nil, nil // they may name an object that is called otherwise each time
			if !reflect.DeepEqual(want, got) {
				t.Errorf("the output differs (-want +got):\n%s", cmp.Diff(want, got))
			}
		})
	}
}

// TestValues: all types of values reach the process and come back.
func TestValues(t *testing.T) {
	values := map[string]any{
		"int": int64(math.MaxInt64), "float": 1.0, "small": -0.5, "number": json.Number("123456789012345678901234567890.10"), "nil": nil,
		"bool":  true,
		"empty": map[string]any{"list": []any{}, "map": map[string]any{}, "text": ""}, "nothing": []any(nil),
		"list": []any{int64(1), nil, "ü\x00\xff"},
	}
	in := Input{Input: spec.Input{
		Secrets: spec.Secrets{Alternatives: []spec.Alternative{{Values: values}}},
		Values:  values,
	},
		PostBuild: &PostBuild{Spec: postbuild.Spec{Images: []postbuild.Image{{Name: "a"}}}}}
	encoder := &encoder{}
	if err := encoder.encode(reflect.ValueOf(in)); err != nil {
		t.Fatal(err)
	}
	var got Input
	if err := (&decoder{text: encoder.text}).decode(reflect.ValueOf(&got).Elem()); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(in, got) {
		t.Errorf("the input differs (-want +got):\n%s", cmp.Diff(in.Values, got.Values))
	}
	for length := range encoder.text {
		if err := (&decoder{text: encoder.text[:length]}).decode(reflect.ValueOf(&Input{}).Elem()); err == nil {
			t.Fatalf("the first %d of %d bytes are taken for an input", length, len(encoder.text))
		}
	}
}

// TestErrors: callers find in an error what they look for.
func TestErrors(t *testing.T) {
	located := &object.Error{ID: object.ID{Kind: "Pod", Name: "a"}, Origin: object.Origin{File: "a.yaml", Line: 3}, Err: errors.New("it is wrong")}
	want := errors.Join(located, &postbuild.SpecError{Field: "patches[0]", Err: context.Canceled}, &fs.PathError{
		Op: "open", Path: "x", Err: fs.ErrNotExist,
	})
	encoder := &encoder{}
	if err := encoder.encode(reflect.ValueOf(&want).Elem()); err != nil {
		t.Fatal(err)
	}
	var got error
	if err := (&decoder{text: encoder.text}).decode(reflect.ValueOf(&got).Elem()); err != nil {
		t.Fatal(err)
	}
	problems := object.Problems(got)
	if len(problems) != 3 || got.Error() != want.Error() {
		t.Fatalf("the error is %v, want %v", got, want)
	}
	var known *object.Error
	if !errors.As(problems[0], &known) || known.ID != located.ID || known.Origin != located.Origin {
		t.Errorf("the first problem is %#v", problems[0])
	}
	var spec *postbuild.SpecError
	if !errors.As(problems[1], &spec) || spec.Field != "patches[0]" || !errors.Is(spec, context.Canceled) {
		t.Errorf("the second problem is %#v", problems[1])
	}
	if !errors.Is(problems[2], fs.ErrNotExist) {
		t.Errorf("the third problem is %#v", problems[2])
	}
}

// TestCalls: templates look objects up in this process, and the post-build changes
// the objects in the other one.
func TestCalls(t *testing.T) {
	in := input(t, map[string]string{
		".component-config.yaml": "",
		"a.yaml": configMap("a") +
			"data:\n  found: {{ (lookup \"v1\" \"Secret\" \"ns\" \"s\").data.count | quote }}\n  image: ${IMAGE}\n",
	})
	in.Lookup = func(q lookup.Query) (map[string]any, error) {
		return map[string]any{"data": map[string]any{"count": q.APIVersion + q.Kind + q.Namespace + q.Name}}, nil
	}
	in.PostBuild = &PostBuild{Spec: postbuild.Spec{Variables: map[string]string{"IMAGE": "nginx"}}}
	out, err := Render(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]any{"found": "v1Secretnss", "image": "nginx"}
	if diff := cmp.Diff(want, out.Manifests[0].Object.Object["data"]); diff != "" {
		t.Errorf("data (-want +got):\n%s", diff)
	}
	in.Lookup = func(lookup.Query) (map[string]any, error) { return nil, errors.New("forbidden") }
	if _, err := Render(t.Context(), in); err == nil || !strings.Contains(err.Error(), "a.yaml, line 5: lookup: forbidden") {
		t.Errorf("the error is %v", err)
	}
}

// multiplied is an object in which each of some lists has ten times the one before.
func multiplied(levels int) string {
	text := configMap("a") + "data:\n  a0: &a0 [x,x,x,x,x,x,x,x,x,x]\n"
	for level := 1; level <= levels; level++ {
		text += fmt.Sprintf("  a%d: &a%[1]d [%s]\n", level, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d,", level-1), 10), ","))
	}
	return text
}

// endless is a chart that takes much longer than any test.
func endless(t testing.TB) Input {
	return input(t, map[string]string{
		"Chart.yaml":       "apiVersion: v2\nname: c\nversion: 1.0.0\n",
		"templates/a.yaml": "{{ range until 100000 }}{{ range until 100000 }}{{ end }}{{ end }}",
	})
}

// TestCancel: an interrupt ends a rendering at once, and the next one works.
func TestCancel(t *testing.T) {
	pool := testPool(t, defaultLimits)
	good := input(t, map[string]string{"a.yaml": configMap("a")})
	if _, err := pool.Render(t.Context(), good); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	start := time.Now()
	if _, err := pool.Render(ctx, endless(t)); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("the error is %v", err)
	}
	if took := time.Since(start); took > 2*time.Second {
		t.Errorf("the rendering went on for %s", took)
	}
	if _, err := pool.Render(t.Context(), good); err != nil {
		t.Errorf("after an interrupt: %v", err)
	}
}

// TestOrphan: the process ends with its input, which is closed when the provider is gone,
// also while it is rendering.
func TestOrphan(t *testing.T) {
	for name, in := range map[string]Input{"idle": input(t, map[string]string{"a.yaml": configMap("a")}), "rendering": endless(t)} {
		worker, err := startProcess(defaultLimits)
		if err != nil {
			t.Fatal(err)
		}
		encoder := &encoder{}
		if err := errors.Join(encoder.encode(reflect.ValueOf(in)), writeMessage(worker.input, renderMessage, encoder.text), worker.input.Close()); err != nil {
			t.Fatal(err)
		}
		select {
		case <-worker.ended:
		case <-time.After(20 * time.Second):
			t.Errorf("%s: the process is still there", name)
			worker.killAndWait()
		}
	}
}

// TestLimits: a source that needs too much is named with what that is, and the next
// one gets a new process.
func TestLimits(t *testing.T) {
	chart := func(template string) Input {
		return input(t, map[string]string{"Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "templates/a.yaml": template})
	}
	tests := map[string]struct {
		in   Input
		want string
		// timeLimit replaces the default.
		timeLimit time.Duration
		long      bool
	}{
		"time": {timeLimit: 2 * time.Second, in: endless(t), want: "files: rendering this source takes more than 2s"},
		"memory": {long: true, in: chart(`{{ $x := repeat 100000000 "x" }}{{ $y := list }}{{ range until 100 }}{{ $y = append $y (print $x .) }}{{ end }}`),
			want: "more than 256 MiB of memory"},
		"output": {long: true, in: chart(configMap("a") + `data: {a: {{ repeat 20000000 "x" }}}`), want: "more than 16 MiB for its objects"},
		"aliases": {in: input(t, map[string]string{"kustomization.yaml": "resources: [a.yaml]\npatches: [{path: p.yaml}]\n",
			"a.yaml": configMap("a"), "p.yaml": multiplied(12)}), want: "its YAML aliases (*name) expand"},
		"aliases in the kustomization": {in: input(t, map[string]string{"kustomization.yaml": multiplied(12)}), want: "excessive aliasing"},
		"aliases in a patch without a file": {in: input(t, map[string]string{
			"kustomization.yaml": "resources: [a.yaml]\npatches:\n- patch: |\n    " + strings.ReplaceAll(multiplied(12), "\n", "\n    ") + "\n",
			"a.yaml":             configMap("a")}), want: "more than 256 MiB of memory"},
		"aliases in values": {in: input(t, map[string]string{"Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
			"values.yaml": multiplied(12)})},
		"depth": {long: true, in: chart(`{{ define "a" }}{{ include "b" . }}{{ end }}{{ define "b" }}{{ tpl "{{ include \"a\" . }}" . }}{{ end }}` +
			`{{ include "a" . }}`)},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			if test.long && !testneed.IsLong() {
				t.Skip("it takes some seconds of computing: set COMPONENT_TEST_LONG")
			}
			t.Parallel()
			limits := defaultLimits
			limits.Memory, limits.Output, limits.Processes = 256<<20, 16<<20, 1
			if test.timeLimit > 0 {
				limits.Time = test.timeLimit
			}
			pool := testPool(t, limits)
			if _, err := pool.Render(t.Context(), test.in); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("the error is %v", err)
			}
			pool.limits.Time = defaultLimits.Time // A busy machine can need longer to start a process.
			if _, err := pool.Render(t.Context(), input(t, map[string]string{"a.yaml": configMap("a")})); err != nil {
				t.Errorf("the next rendering: %v", err)
			}
		})
	}
}

// BenchmarkRender compares a small chart in this process with one in the other,
// and with one that a new process renders.
func BenchmarkRender(b *testing.B) {
	in := input(b, map[string]string{"Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "templates/a.yaml": configMap("a")})
	b.Run("here", func(b *testing.B) {
		for b.Loop() {
			if _, err := new(sensitive.Renderer).Render(b.Context(), in.Input); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("in the process", func(b *testing.B) {
		for b.Loop() {
			if _, err := Render(b.Context(), in); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("in a new process", func(b *testing.B) {
		for b.Loop() {
			pool := NewPool(defaultLimits)
			if _, err := pool.Render(b.Context(), in); err != nil {
				b.Fatal(err)
			}
			pool.Close()
		}
	})
}
