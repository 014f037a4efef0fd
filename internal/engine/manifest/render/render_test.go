package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// files makes an input of files, for release shop in namespace shop.
func files(t testing.TB, contents map[string]string) spec.Input {
	t.Helper()
	artifact, err := source.Files(contents).Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return spec.Input{Files: spec.Files{FS: artifact.FS}, Release: spec.Release{Name: "shop", Namespace: "shop", Revision: 1, IsInstall: true}}
}

// folder makes an input of a directory, for the same release.
func folder(t testing.TB, name string) spec.Input {
	t.Helper()
	artifact, err := source.Directory{Path: name}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return spec.Input{Files: spec.Files{FS: artifact.FS}, Release: spec.Release{Name: "shop", Namespace: "shop", Revision: 1, IsInstall: true}}
}

// helmChart makes an input of a chart named app from its templates and other files.
func helmChart(t testing.TB, contents map[string]string) spec.Input {
	t.Helper()
	all := map[string]string{"Chart.yaml": "apiVersion: v2\nname: app\nversion: 1.0.0\n"}
	maps.Copy(all, contents)
	return files(t, all)
}

func mustRender(t testing.TB, in spec.Input) *spec.Output {
	t.Helper()
	out, err := new(Renderer).Render(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// manifest returns the one manifest with an id.
func manifest(t testing.TB, out *spec.Output, id string) object.Manifest {
	t.Helper()
	for _, m := range out.Manifests {
		if m.ID().String() == id {
			return m
		}
	}
	t.Fatalf("there is no %s among the manifests", id)
	return object.Manifest{}
}

// ids lists manifests as "id from origin".
func ids(manifests []object.Manifest) []string {
	var all []string
	for _, m := range manifests {
		all = append(all, m.ID().String()+" from "+m.Origin.String())
	}
	return all
}

// wantProblems checks that an error joins exactly these problems, in order:
// each has to hold its text.
func wantProblems(t testing.TB, err error, want ...string) {
	t.Helper()
	problems := object.Problems(err)
	if len(problems) != len(want) {
		t.Fatalf("%d problems, want %d:\n%v", len(problems), len(want), err)
	}
	for i, problem := range problems {
		if !strings.Contains(problem.Error(), want[i]) {
			t.Errorf("problem %d is %q, want %q in it", i+1, problem, want[i])
		}
	}
}

func configMap(name string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n"
}

func TestPath(t *testing.T) {
	contents := map[string]string{"a.yaml": configMap("root"), "apps/web/b.yaml": configMap("web")}
	tests := map[string]struct {
		path string
		want string // an id, or "error: " and a text
	}{
		"the root is the default":         {"", "ConfigMap/root"},
		"a dot is the root":               {".", "ConfigMap/root"},
		"a folder":                        {"apps/web", "ConfigMap/web"},
		"a folder with needless parts":    {"./apps//web/", "ConfigMap/web"},
		"a folder that is not there":      {"apps/api", `error: path "apps/api" does not exist in the source`},
		"a file":                          {"a.yaml", "ConfigMap/root"},
		"a folder above the source":       {"../x", `error: path "../x" is outside the source`},
		"a folder above, by a detour":     {"apps/../../x", "is outside the source"},
		"a folder that looks like a root": {"/apps/web", "ConfigMap/web"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := files(t, contents)
			in.Files.Path = test.path
			out, err := new(Renderer).Render(t.Context(), in)
			if !strings.HasPrefix(test.want, "ConfigMap") {
				wantProblems(t, err, strings.TrimPrefix(test.want, "error: "))
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			manifest(t, out, test.want)
		})
	}
}

// The archives of most forges have one folder at the top.
func TestPathBesideATopFolder(t *testing.T) {
	in := files(t, map[string]string{"app-main/deploy/a.yaml": configMap("a"), "app-main/README.md": "x"})
	in.Files.Path = "deploy"
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, `All files of the source are in the folder "app-main"`)
}

func TestKindOfSource(t *testing.T) {
	template := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '{{ .Chart.Name }}'}\n"
	tests := map[string]struct {
		files map[string]string
		chart bool
		want  []string
	}{
		"a chart": {
			map[string]string{"Chart.yaml": "apiVersion: v2\nname: app\nversion: 1.0.0\n", "templates/a.yaml": template, "b.yaml": configMap("b")},
			false, []string{"ConfigMap/app from templates/a.yaml, document 1"},
		},
		"a chart that is also a kustomization": {
			map[string]string{
				"Chart.yaml": "apiVersion: v2\nname: app\nversion: 1.0.0\n", "templates/a.yaml": template, "kustomization.yaml": "resources: [b.yaml]",
				"b.yaml": configMap("b"),
			},
			true, []string{"ConfigMap/app from templates/a.yaml, document 1"},
		},
		"a kustomization, of each name": {
			map[string]string{"Kustomization": "resources: [b.yaml]", "b.yaml": configMap("b"), "c.yaml": configMap("c")},
			false, []string{"ConfigMap/b from b.yaml, document 1, line 1"},
		},
		"plain YAML": {
			map[string]string{"b.yaml": configMap("b"), "c.yml": configMap("c"), "d.txt": "x", "e.json": "{}"},
			false, []string{"ConfigMap/b from b.yaml, document 1, line 1", "ConfigMap/c from c.yml, document 1, line 1"},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := files(t, test.files)
			in.Files.Chart = test.chart
			if diff := cmp.Diff(test.want, ids(mustRender(t, in).Manifests)); diff != "" {
				t.Errorf("manifests (-want +got):\n%s", diff)
			}
		})
	}
	in := files(t, map[string]string{"sub/a.yaml": configMap("a")})
	in.Files.Chart = true
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, "the source has no Chart.yaml, but helm_chart requires a Helm chart")
	in.Files.Path = "sub"
	_, err = new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, `path "sub" of the source has no Chart.yaml`)
}

// Test checks that Windows line ends in the files of a source change no
// object: neither plain YAML nor what a chart makes of its templates. Files
// that are read as content do differ.
func TestWindowsLineEnds(t *testing.T) {
	plain := map[string]string{
		"a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  a.txt: |\n    one\n    two\n  q: \"x\\r\\ny\"\n---\n" +
			configMap("b"),
	}
	templates := map[string]string{
		"Chart.yaml":  "apiVersion: v2\nname: app\nversion: 1.0.0\n",
		"values.yaml": "text: |\n  one\n  two\n",
		"templates/a.yaml": "{{- range tuple \"a\" \"b\" }}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ . " +
			"}}\ndata:\n  text: {{ $.Values.text | quote }}\n{{- end }}\n",
		"templates/b.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: sum\ndata:\n  sum: {{ include (print $.Template.BasePath " +
			"\"/a.yaml\") . | sha256sum }}\n",
	}
	kustomization := map[string]string{"kustomization.yaml": "namePrefix: p-\nresources:\n- a.yaml\n", "a.yaml": plain["a.yaml"]}
	for name, contents := range map[string]map[string]string{"plain": plain, "chart": templates, "kustomization": kustomization} {
		t.Run(name, func(t *testing.T) {
			windows := map[string]string{}
			for file, content := range contents {
				windows[file] = strings.ReplaceAll(content, "\n", "\r\n")
			}
			want := objectsOf(mustRender(t, files(t, contents)))
			got := objectsOf(mustRender(t, files(t, windows)))
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("objects (-unix +windows):\n%s", diff)
			}
		})
	}
	out := mustRender(t, files(t, map[string]string{"a.yaml": strings.ReplaceAll(plain["a.yaml"], "\n", "\r\n")}))
	data, _ := manifest(t, out, "ConfigMap/a").Object.Object["data"].(map[string]any)
	if diff := cmp.Diff(map[string]any{"a.txt": "one\ntwo\n", "q": "x\r\ny"}, data); diff != "" {
		t.Errorf("data (-want +got):\n%s", diff)
	}
}

func objectsOf(out *spec.Output) map[string]any {
	all := map[string]any{}
	for _, m := range out.Manifests {
		all[m.ID().String()] = m.Object.Object
	}
	return all
}

// Test checks what is taken out of a manifest: leftovers of generators, and
// ownership labels.
func TestLeftovers(t *testing.T) {
	in := files(t, map[string]string{"a.yaml": `
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  uid: x
  creationTimestamp: null
  labels: {app: web, terraform-provider-component/owner-id: other}
  annotations: {terraform-provider-component/owner-id: other, terraform-provider-component/digest: x}
spec:
  template:
    metadata: {creationTimestamp: null, labels: {app: web}}
status: {}
`})
	want := map[string]any{
		"apiVersion": "apps/v1", "kind": "Deployment",
		"metadata": map[string]any{"name": "web", "labels": map[string]any{"app": "web"}},
		"spec":     map[string]any{"template": map[string]any{"metadata": map[string]any{"labels": map[string]any{"app": "web"}}}},
	}
	out := mustRender(t, in)
	got := manifest(t, out, "Deployment.apps/web").Object.Object
	annotations, _ := got["metadata"].(map[string]any)["annotations"].(map[string]any)
	if len(annotations) > 0 {
		t.Errorf("annotations are left: %v", annotations)
	}
	delete(got["metadata"].(map[string]any), "annotations")
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("object (-want +got):\n%s", diff)
	}
}

func TestCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for name, contents := range map[string]map[string]string{
		"plain":         {"a.yaml": configMap("a")},
		"chart":         {"Chart.yaml": "apiVersion: v2\nname: app\nversion: 1.0.0\n"},
		"kustomization": {"kustomization.yaml": "resources: [a.yaml]", "a.yaml": configMap("a")},
	} {
		if _, err := new(Renderer).Render(ctx, files(t, contents)); !errors.Is(err, context.Canceled) {
			t.Errorf("%s: a cancelled rendering gives %v", name, err)
		}
	}
}

// TestInputIsKept checks that rendering changes neither the values nor the
// files that it is given.
func TestInputIsKept(t *testing.T) {
	in := helmChart(t, map[string]string{
		"values.yaml":      "a: {b: 1, c: 2}\n",
		"templates/a.yaml": `{{- $_ := set .Values.a "b" 3 }}` + configMap("x"),
	})
	in.Values = map[string]any{"a": map[string]any{"b": int64(2)}}
	before, err := fs.ReadFile(in.Files.FS, "values.yaml")
	if err != nil {
		t.Fatal(err)
	}
	mustRender(t, in)
	if diff := cmp.Diff(map[string]any{"a": map[string]any{"b": int64(2)}}, in.Values); diff != "" {
		t.Errorf("values (-want +got):\n%s", diff)
	}
	after, err := fs.ReadFile(in.Files.FS, "values.yaml")
	if err != nil || string(after) != string(before) {
		t.Errorf("values.yaml is now %q (%v)", after, err)
	}
}

// Memory grows with the number of objects and no faster, and so does time, which is spent on it.
func TestManyObjects(t *testing.T) {
	const object = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x-%s, labels: {app: web}}\ndata: {key: value, other: %s}\n"
	sources := map[string]func(n int) spec.Input{
		"a chart": func(n int) spec.Input {
			in := helmChart(t, map[string]string{
				"templates/x.yaml": "{{ range $i := until (int .Values.n) }}\n---\n" + fmt.Sprintf(object, "{{ $i }}", `"{{ $i }}"`) + "{{ end }}",
			})
			in.Values = map[string]any{"n": int64(n)}
			return in
		},
		"plain manifests": func(n int) spec.Input {
			contents := map[string]string{}
			for i := range n {
				contents[fmt.Sprintf("%d.yaml", i)] = fmt.Sprintf(object, fmt.Sprint(i), `"x"`)
			}
			return files(t, contents)
		},
	}
	for name, source := range sources {
		t.Run(name, func(t *testing.T) {
			few, many := source(500), source(5000)
			ratio := allocated(func() { mustRender(t, many) }) / allocated(func() { mustRender(t, few) })
			if ratio > 13 {
				t.Errorf("ten times as many objects take %.1f times as much memory", ratio)
			}
		})
	}
}

// allocated is how many bytes a function allocates.
func allocated(run func()) float64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	run()
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc - before.TotalAlloc)
}
