package sensitive

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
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
	return spec.Input{
		Files:   spec.Files{FS: artifact.FS},
		Release: spec.Release{Name: "shop", Namespace: "shop", Revision: 1, IsInstall: true},
	}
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

// TestSensitive: a value that is marked sensitive is in no error, whoever
// quotes it, also in base64.
func TestSensitive(t *testing.T) {
	const secret = "S3cr3t-Zq9!"
	tests := map[string]map[string]string{
		"a template that fails":             {"templates/a.yaml": `{{ fail (printf "no %s" .Values.db.password) }}`},
		"a template that fails with base64": {"templates/a.yaml": `{{ fail (.Values.db.password | b64enc) }}`},
		"a value where a map is expected":   {"templates/a.yaml": `{{ .Values.db.password.x }}{{ index .Values.db.password "x" }}`},
		"a template in the value":           {"templates/a.yaml": `{{ tpl (print "{{ fail " (.Values.db.password | quote) " }}") . }}`},
		"rendered YAML that does not parse": {"templates/a.yaml": "a: {{ .Values.db.password }}: x\n"},
		"a schema of the value":             {"values.schema.json": `{"properties": {"db": {"properties": {"password": {"pattern": "^[0-9]*$"}}}}}`},
		"a schema of a short value":         {"values.schema.json": `{"properties": {"db": {"properties": {"pin": {"maximum": 1}}}}}`},
		"a schema of a subchart, by a global": {
			"charts/sub/Chart.yaml":         "{apiVersion: v2, name: sub, version: 1.0.0}",
			"charts/sub/values.schema.json": `{"properties": {"global": {"properties": {"pin": {"maximum": 1}}}}}`,
		},
		"a schema of the map around the value": {"values.schema.json": `{"properties": {"db": {"const": {}}}}`},
	}
	for name, contents := range tests {
		t.Run(name, func(t *testing.T) {
			in := helmChart(t, contents)
			in.Values = map[string]any{
				"db": map[string]any{"password": secret, "pin": int64(987), "user": "admin"}, "global": map[string]any{"pin": int64(987)},
			}
			in.Secrets.Sensitive = map[string]any{"db": map[string]any{"password": secret, "pin": int64(987)}, "global": map[string]any{"pin": int64(987)}}
			_, err := new(Renderer).Render(t.Context(), in)
			if err == nil {
				t.Fatal("it is rendered")
			}
			for _, text := range []string{secret, "UzNjcjN0LVpxOSE=", "987"} {
				if strings.Contains(err.Error(), text) {
					t.Errorf("the error shows %q: %v", text, err)
				}
			}
		})
	}
}

// TestTemplateSecrets: errors hold no sensitive value, and none that a template
// has read.
func TestTemplateSecrets(t *testing.T) {
	in := files(t, map[string]string{
		"a.yaml": "a: {{ .password }}: b", "b.yaml": "{{ fail .password }}", "c.yaml": "a: {{ readFile \"secret\" }}: b", "secret": "from-a-file",
	})
	in.Values = map[string]any{"password": "hunter22"}
	in.Secrets.Sensitive = in.Values
	_, err := new(Renderer).Render(t.Context(), in)
	if len(object.Problems(err)) != 3 || strings.Contains(err.Error(), "hunter22") || strings.Contains(err.Error(), "from-a-file") {
		t.Errorf("the error is %v", err)
	}
	var known *object.Error
	if !errors.As(err, &known) || known.Origin.Line != 1 {
		t.Errorf("the error has no line: %v", err)
	}
}

// TestMasksUseTheSameGeneratedValues: what is generated derives from no secret value beside it.
func TestMasksUseTheSameGeneratedValues(t *testing.T) {
	in := secretly(t, map[string]string{
		"templates/a.yaml": configMap("a") +
			`data: {x: {{ randAlpha 10 }}, v: {{ .Values.password }}, z: {{ htpasswd "a" .Values.password | quote }}}`,
	},
		nil, map[string]any{"password": "S3cr3t-Zq9!"})
	out := mustRender(t, in)
	if diff := cmp.Diff(map[string][]string{"ConfigMap/a": {"/data/v", "/data/z"}}, found(out)); diff != "" {
		t.Errorf("secret leaves (-want +got):\n%s", diff)
	}
	if len(out.Generated) != 2 {
		t.Errorf("%d generated values", len(out.Generated))
	}
}

// TestLookupsAreCached: a cluster that changes between two passes does not make a template nondeterministic,
// and neither does a template that changes its answer.
func TestLookupsAreCached(t *testing.T) {
	t.Parallel()
	const (
		head   = "# {{ uuidv4 }}\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: answers"
		own    = ` {{ (lookup "v1" "Pod" "a" "b").n }}{{ $_ := set (lookup "v1" "Pod" "a" "b") "n" 0 }}`
		others = ` {{ (localLookup "v1" "Pod" "a" "b").n }}` +
			`{{ range list "one" "two" }} {{ (lookupWithKubeConfig "v1" "Pod" "a" "b" .).n }}{{ end }}`
	)
	for want, in := range map[string]spec.Input{
		"answers 1 1":             helmChart(t, map[string]string{"templates/a.yaml": head + own + own}),
		"answers 1 2 3 4 1 2 3 4": files(t, map[string]string{".component-config.yaml": "", "a.yaml": head + own + others + own + others}),
	} {
		var asked int64
		in.Lookup = func(lookup.Query) (map[string]any, error) {
			asked++
			return map[string]any{"n": asked}, nil
		}
		out := mustRender(t, in)
		if diff := cmp.Diff(map[string]any{"a": want}, out.Manifests[0].Object.Object["data"]); diff != "" || len(out.Nondeterministic) > 0 {
			t.Errorf("unstable: %v, data (-want +got):\n%s", out.Nondeterministic, diff)
		}
	}
}

// TestEndlessLookups: the cluster is asked a limited number of questions, and the error says where
// they come from.
func TestEndlessLookups(t *testing.T) {
	t.Parallel()
	const loop = `{{ range until 100000 }}{{ lookup "v1" "Pod" "a" (print "p" .) }}{{ end }}`
	for name, contents := range map[string]map[string]string{
		"a.yaml, line 1":   {".component-config.yaml": "", "a.yaml": loop},
		"templates/a.yaml": {"Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "templates/a.yaml": loop},
	} {
		in, asked := files(t, contents), 0
		in.Lookup = func(lookup.Query) (map[string]any, error) {
			asked++
			return nil, nil
		}
		_, err := new(Renderer).Render(t.Context(), in)
		wantProblems(t, err, "look up more than 2000 different objects")
		if err != nil && !strings.Contains(err.Error(), name) {
			t.Errorf("the error does not name %s: %v", name, err)
		}
		if asked != maxLookups {
			t.Errorf("%s: the cluster was asked %d times, want %d", name, asked, maxLookups)
		}
	}
}

func TestHelm4Advice(t *testing.T) {
	for name, test := range map[string]struct {
		expression string
		version    int
		advised    bool
	}{
		"a function of Helm 4":           {`mustToYaml 1`, 0, true},
		"that function, and a mistake":   {`required "set a" .Values.a | mustToYaml`, 0, true},
		"a check of the version":         {`or (semverCompare ">=4" .Capabilities.HelmVersion.Version) (fail "too old")`, 0, true},
		"a function that no version has": {`mustToXml 1`, 0, false},
		"a missing value":                {`required "set a" .Values.a`, 0, false},
		"a mistake, with Helm 4":         {`print now .Values.a.b`, 4, false},
	} {
		t.Run(name, func(t *testing.T) {
			in := helmChart(t, map[string]string{"templates/a.yaml": configMap("a") + "data: {a: {{ " + test.expression + " | quote }}}"})
			in.Helm.Version = test.version
			_, err := new(Renderer).Render(t.Context(), in)
			if err == nil || !strings.HasPrefix(err.Error(), "templates/a.yaml") || strings.Contains(err.Error(), "helm_version = 4") != test.advised {
				t.Errorf("error %q, want the file, and the advice: %v", err, test.advised)
			}
		})
	}
}

// A chart that only fails with a stored value shows neither that value nor the rewritten template.
func TestErrorsHideGeneratedValues(t *testing.T) {
	const text = "{{ $x := randAlpha 10 }}{{ if eq $x .Values.stored }}\n{{ fail (print \"not \" $x) }}{{ end }}"
	in := helmChart(t, map[string]string{"templates/a.yaml": text})
	in.Values = map[string]any{"stored": ""}
	in.Generated = mustRender(t, in).Generated
	for _, value := range in.Generated {
		in.Values = map[string]any{"stored": strings.Trim(string(value.Value), `"`)}
	}
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, "execution error at (app/templates/a.yaml): not (sensitive)")
	if strings.Contains(err.Error(), "_generated") {
		t.Errorf("the error shows the rewritten template: %v", err)
	}
}
