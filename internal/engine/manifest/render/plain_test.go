package render

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPlainOrder(t *testing.T) {
	in := files(t, map[string]string{
		"b.yaml":  "---\n" + configMap("b1") + "---\n\n---\n" + configMap("b2"),
		"a/z.yml": configMap("z"),
		"a/list.yaml": "apiVersion: v1\nkind: List\nitems:\n- " + strings.ReplaceAll(configMap("l1"), "\n", "\n  ") +
			"\n- {apiVersion: v1, kind: Pod, metadata: {name: l2}}\n",
		".hidden.yaml":   "not: an object",
		".github/a.yaml": "not: an object",
		"README.md":      "# text",
	})
	want := []string{
		"ConfigMap/l1 from a/list.yaml, document 1, line 1",
		"Pod/l2 from a/list.yaml, document 1, line 1",
		"ConfigMap/z from a/z.yml, document 1, line 1",
		"ConfigMap/b1 from b.yaml, document 1, line 2",
		"ConfigMap/b2 from b.yaml, document 2, line 8",
	}
	if diff := cmp.Diff(want, ids(mustRender(t, in).Manifests)); diff != "" {
		t.Errorf("manifests (-want +got):\n%s", diff)
	}
	in.Files.Inline = true
	if got := mustRender(t, in).Manifests[3].Origin.String(); got != `files["b.yaml"], document 1, line 2` {
		t.Errorf("an inline origin prints as %s", got)
	}
}

func TestPlainRefusals(t *testing.T) {
	tests := map[string]struct {
		files map[string]string
		want  []string
	}{
		"no YAML at all": {
			map[string]string{"README.md": "x"},
			[]string{"the source contains no manifests: it has no Chart.yaml, no kustomization.yaml, and no object in a *.yaml, *.yml or *.json file"},
		},
		"YAML without an object": {map[string]string{"a.yaml": "# nothing\n---\n"}, []string{"contains no manifests"}},
		"all problems at once": {
			map[string]string{
				"a.yaml": "a: b: c\n",
				"b.yaml": configMap("x") + "---\npiVersion: v1\nkind: ConfigMap\nmetadata: {name: y}\n---\nkind: Pod\napiVersion: v1\nmetadata: " +
					"{generateName: z-}\n",
				"c.yaml": configMap("x") + "immutable: true\n",
				"d.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {k: s3cr3t!}\n",
			},
			[]string{
				"a.yaml, document 1, line 1: yaml: mapping values are not allowed",
				`b.yaml, document 2, line 5: apiVersion is missing (found "piVersion" instead)`,
				"b.yaml, document 3, line 9: metadata.generateName is not supported",
				`Secret/s, from d.yaml, document 1, line 1: data: the value of "k" is not base64`,
				"ConfigMap/x, from c.yaml, document 1, line 1: the object is also defined in b.yaml, document 1, line 1",
			},
		},
		"the same object in two API versions": {
			map[string]string{
				"a.yaml": "apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {name: h}\n",
				"b.yaml": "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: h}\n",
			},
			[]string{"HorizontalPodAutoscaler.autoscaling/h, from b.yaml, document 1, line 1: the object is also defined in a.yaml, document 1, line 1"},
		},
		"a chart and a kustomization below": {
			map[string]string{"a.yaml": configMap("a"), "charts/app/Chart.yaml": "name: app", "k/kustomization.yml": "resources: []"},
			[]string{`only in subfolders: "charts/app" (Helm chart), "k" (kustomization). To deploy one, set path to it, beside source`},
		},
		"a base and overlays below": {
			map[string]string{
				"base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": configMap("a"),
				"overlays/live/kustomization.yaml": "resources: [../../base]", "overlays/live/patch.yaml": configMap("a"),
			},
			[]string{`the source has a chart or kustomization only in subfolders: "base" (kustomization), "overlays/live" (kustomization). `},
		},
		"the templates and subcharts of a chart below": {
			map[string]string{
				"app/Chart.yaml": "name: app", "app/values.yaml": "size: 1", "app/templates/a.yaml": "{{ if .Values.size }}",
				"app/charts/db/Chart.yaml": "name: db",
			},
			[]string{`only in subfolders: "app" (Helm chart). `},
		},
		"an object encrypted with SOPS": {
			map[string]string{
				"a.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {k: 'ENC[AES256_GCM,data:x]'}\nsops: {mac: 'ENC[x]'}\n",
			},
			[]string{"Secret/s, from a.yaml, document 1, line 1: the object is encrypted with SOPS"},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := new(Renderer).Render(t.Context(), files(t, test.files))
			wantProblems(t, err, test.want...)
			if strings.Contains(err.Error(), "s3cr3t") {
				t.Errorf("the error shows the value of a Secret: %v", err)
			}
		})
	}
}

func TestWhichFilesAreManifests(t *testing.T) {
	inJSON := func(name string) string {
		return "{\n\t" + `"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "` + name + `"}, ` +
			`"data": {"v": "a\/b \ud83d\ude00 \u0085\u007f \"no\""}}`
	}
	in := files(t, map[string]string{
		"a.yaml": configMap("a"), "b.YAML": configMap("b"), "c.json": inJSON("c") + `{"name": "shop"}` + inJSON("d"),
		"package.json": `{"name": "shop"}`, "schema.json": `{"required": ["apiVersion", "kind"]}`, "README.md": "text",
		"third": configMap("e"),
	})
	in.Files.Inline = true
	out := mustRender(t, in)
	if got := manifest(t, out, "ConfigMap/d").Object.Object["data"]; len(out.Manifests) != 4 ||
		!cmp.Equal(got, map[string]any{"v": "a/b \U0001F600 \u0085\u007f \"no\""}) {
		t.Errorf("got %v with %q", ids(out.Manifests), got)
	}
	want := []string{`files["third"] is not deployed: its name does not end in`}
	if !slices.EqualFunc(out.Unused, want, strings.HasPrefix) {
		t.Errorf("got %q, want %q", out.Unused, want)
	}
}

func TestUnlistedManifestsOfIncludedFolders(t *testing.T) {
	in := files(t, map[string]string{
		"app/.component-config.yaml": "includedKustomizations: [../base]", "app/kustomization.yaml": "resources: [../base]",
		"base/a.yaml": configMap("a"), "base/b.YAML": configMap("b"),
	})
	in.Files.Path = "app"
	if notes := mustRender(t, in).Unused; len(notes) != 1 || !strings.HasPrefix(notes[0], "base/b.YAML is not deployed") {
		t.Errorf("got %q", notes)
	}
}

func TestKustomizationInAnotherCase(t *testing.T) {
	for content, isRefused := range map[string]bool{
		"resources: [a.yaml]": true,
		"{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization, resources: [a.yaml]}": true,
		"{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}}":  false,
	} {
		_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{"a.yaml": configMap("a"), "kustomization.YAML": content}))
		if isRefused {
			wantProblems(t, err, "kustomization.YAML: kustomize does not know this spelling of the name")
		} else {
			wantProblems(t, err)
		}
	}
}

func configMapInJSON(name string) string {
	return "{\n  " + `"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "` + name + `"}` + "\n}"
}

func TestJSONObjectsInAYAMLFile(t *testing.T) {
	a, b, c := configMapInJSON("a"), configMapInJSON("b"), configMapInJSON("c")
	for name, text := range map[string]string{
		"as jq writes them":          a + "\n" + b + "\n" + c + "\n",
		"without spaces":             a + b + c,
		"a byte order mark and CRLF": "\ufeff" + strings.ReplaceAll(a+"\n"+b+"\n"+c, "\n", "\r\n"),
		"a null among them":          a + "\nnull\n" + b + c,
		"a comment after them":       a + b + c + "\n# the end\n",
		"YAML after them":            a + b + "\n---\n" + configMap("c"),
		"separators":                 a + "\n---\n" + b + "\n---\n" + c,
	} {
		var got []string
		for _, m := range mustRender(t, files(t, map[string]string{"all.yaml": text})).Manifests {
			got = append(got, m.Object.GetName())
		}
		if diff := cmp.Diff([]string{"a", "b", "c"}, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}

	_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{"all.yaml": a + b + c[:30]}))
	if err == nil || !strings.Contains(err.Error(), "all.yaml") {
		t.Errorf("for an object that is cut off, got %v", err)
	}
}

func TestFurtherJSONObjectsLeaveTheFirstAsItIs(t *testing.T) {
	const first = `{"apiVersion": "a.example/v1", "kind": "A", "metadata": {"name": "a"}, "spec": [1e3, 1.0, "<\u0085\u007f>", "no"]}`
	alone := mustRender(t, files(t, map[string]string{"all.yaml": first})).Manifests
	both := mustRender(t, files(t, map[string]string{"all.yaml": first + configMapInJSON("b")})).Manifests
	if diff := cmp.Diff(alone[0].Object, both[0].Object); diff != "" {
		t.Error(diff)
	}
}

func TestTextAfterAJSONObjectIsNeverIgnored(t *testing.T) {
	a, b, c := configMapInJSON("a"), configMapInJSON("b"), configMapInJSON("hidden")
	typo := func(text string) string { return strings.TrimSuffix(text, "}") + ",}" }
	for name, test := range map[string]struct {
		text string
		// These are the numbers of objects; 0 for an error.
		inYAML, inJSON int
	}{
		"the first has a comma too many":  {typo(a) + "\n" + c, 0, 0},
		"the second has a comma too many": {a + "\n" + typo(b) + "\n" + c, 0, 0},
		"the second is cut off":           {a + "\n" + strings.TrimSuffix(c, "}"), 0, 0},
		"a comma is between them":         {a + ",\n" + c, 0, 0},
		"a comment is between them":       {a + "\n# next\n" + c, 0, 0},
		"a later document has two":        {a + "\n---\n" + b + "\n" + c, 0, 0},
		"all are valid":                   {a + "\n" + b + "\n" + c, 3, 3},
		"the only one has a comma":        {typo(a), 1, 0},
		"a comment follows":               {a + "\n# the end\n", 1, 0},
		"YAML follows":                    {a + "\n---\n" + configMap("b") + "...\n", 2, 0},
	} {
		for file, objects := range map[string]int{"all.yaml": test.inYAML, "all.json": test.inJSON} {
			t.Run(name+" in "+file, func(t *testing.T) {
				out, err := new(Renderer).Render(t.Context(), files(t, map[string]string{file: test.text}))
				if objects == 0 {
					wantProblems(t, err, file)
				} else if err != nil || len(out.Manifests) != objects {
					t.Errorf("got %v, %v", out, err)
				}
			})
		}
	}
}

func TestAChartReadsOnlyTheFirstJSONObject(t *testing.T) {
	out := mustRender(t, files(t, map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}", "templates/all.yaml": configMapInJSON("a") + "\n" + configMapInJSON("b"),
	}))
	if len(out.Manifests) != 1 {
		t.Errorf("got %v", ids(out.Manifests))
	}
}

// kubectl adds one. Doing the same would change passwords that are already deployed.
func TestAFinalBlockGetsNoLineBreak(t *testing.T) {
	const text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  crontab: |\n    last line"
	for name, source := range map[string]map[string]string{
		"plain YAML":      {"a.yaml": text},
		"a kustomization": {"a.yaml": text, "kustomization.yaml": "resources: [a.yaml]"},
	} {
		got := mustRender(t, files(t, source)).Manifests[0].Object.Object["data"]
		if diff := cmp.Diff(map[string]any{"crontab": "last line"}, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
