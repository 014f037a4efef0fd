package render

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

const strayAdvice = "If this file is not a manifest"

func TestOnlyAStrayFileGetsTheAdviceToLeaveItOut(t *testing.T) {
	for name, c := range map[string]struct {
		text    string
		advised int
	}{
		"the values of a chart":           {"replicas: 2\nservice: {kind: NodePort}\n", 1},
		"a playbook":                      {"- hosts: all\n", 1},
		"several documents of settings":   {"a: 1\n---\nb: 2\n", 1},
		"an object with only apiVersion":  {"apiVersion: v1\n", 0},
		"an object with only its kind":    {"kind: ConfigMap\n", 0},
		"an object with only metadata":    {"metadata: {name: b}\n", 0},
		"an object after other documents": {"a: 1\n---\n- b\n---\n" + configMap("b"), 0},
		"an object with a syntax error":   {"{apiVersion: v1, kind: ConfigMap\n", 0},
		"an object with a repeated key":   {configMap("b") + "kind: Secret\n", 0},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{"a.yaml": configMap("a"), "b.yaml": c.text}))
			if err == nil || strings.Count(err.Error(), strayAdvice) != c.advised {
				t.Errorf("want an error with the advice %d times, got: %v", c.advised, err)
			}
		})
	}
}

func TestTheAdviceForAStrayFileKeepsTemplatesWorking(t *testing.T) {
	contents := map[string]string{"a.yaml": configMap("'{{ name }}'"), "values.yaml": "replicas: 2\n"}
	in := files(t, contents)
	in.Values = map[string]any{}
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, strayAdvice+", list it in .component-ignore")
	if strings.Contains(err.Error(), "templateSuffix") {
		t.Errorf("the advice would turn the templates off: %v", err)
	}

	contents[".component-ignore"] = "values.yaml\n"
	in.Files = files(t, contents).Files
	want := []string{"ConfigMap/shop from a.yaml, document 1, line 1"}
	if diff := cmp.Diff(want, ids(mustRender(t, in).Manifests)); diff != "" {
		t.Errorf("manifests (-want +got):\n%s", diff)
	}
}

func TestAStrayFileThatTheUserHasNamed(t *testing.T) {
	in := files(t, map[string]string{"a.yaml": configMap("a"), "values.yaml": "replicas: 2\n"})
	in.Files.Inline = true
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, strayAdvice+", remove it from files")

	in.Files.Inline = false
	in.Files.Path = "values.yaml"
	_, err = new(Renderer).Render(t.Context(), in)
	if err == nil || strings.Contains(err.Error(), strayAdvice) {
		t.Errorf("want an error without advice for the only file, got: %v", err)
	}
}

func TestTheIgnoreFileWorksWithoutTemplates(t *testing.T) {
	const patterns = "# for the editor\ntsconfig.json\ndocs/\n/old-*.yaml\n!old-but-needed.yaml\ncaf\u00e9.json\n"
	contents := map[string]string{
		"app/a.yaml": configMap("a") + "data: {text: '{{ $labels.job }}'}\n", "app/tsconfig.json": "// comment\n{}",
		"app/docs/chart/Chart.yaml": "name: example", "app/old-one.yaml": configMap("old"), "app/caf\u00e9.json": "{",
		"app/old-but-needed.yaml": configMap("needed"), "app/sub/old-two.yaml": configMap("two"),
		// A file above the rendered folder does not count.
		".component-ignore": "a.yaml",
	}
	inApp := func() spec.Input {
		in := files(t, contents)
		in.Files.Path = "app"
		return in
	}

	crlf := strings.ReplaceAll(patterns, "\n", "\r\n")
	for form, text := range map[string]string{
		"Unix": patterns, "Notepad": "\ufeff" + crlf, "PowerShell": inUTF16(unicode.LittleEndian, crlf),
		"no final line break": strings.TrimSpace(patterns), "trailing spaces": strings.ReplaceAll(patterns, "\n", "  \n"),
	} {
		t.Run(form, func(t *testing.T) {
			contents["app/.component-ignore"] = text
			if out := mustRender(t, inApp()); len(out.Manifests) != 3 {
				t.Errorf("got %v", ids(out.Manifests))
			}

			// The ignore file itself is not needed afterwards, so it changes no digest of a source.
			needs, err := Needs(inApp())
			want := []string{"app/a.yaml", "app/old-but-needed.yaml", "app/sub/old-two.yaml"}
			if diff := cmp.Diff(want, needs.Files); err != nil || diff != "" {
				t.Errorf("%v\n%s", err, diff)
			}
		})
	}

	contents["app/.component-ignore"] = strings.Replace(patterns, "tsconfig.json", "", 1)
	_, err := new(Renderer).Render(t.Context(), inApp())
	wantProblems(t, err, strayAdvice+", list it in app/.component-ignore")
}

func TestAnIgnoreFileCountsInEachFolder(t *testing.T) {
	contents := map[string]string{
		".component-ignore": "draft-*\nold/\n", "reset.yaml": configMap("top"), "draft-a.yaml": configMap("draft"),
		"db/.component-ignore": "/reset.yaml\n!draft-b.yaml\n", "db/reset.yaml": configMap("reset"),
		"db/draft-b.yaml": configMap("included-again"), "db/deep/reset.yaml": configMap("deep"),
		"old/.component-ignore": "!a.yaml\n", "old/a.yaml": configMap("old"), "web/reset.yaml": configMap("beside"),
	}
	for _, settings := range []string{"notes.txt", ".component-config.yaml"} {
		contents[settings] = ""
		out := mustRender(t, files(t, contents))
		var got []string
		for _, manifest := range out.Manifests {
			got = append(got, manifest.ID().Name)
		}
		if diff := cmp.Diff([]string{"deep", "included-again", "top", "beside"}, got); diff != "" || len(out.Notes) > 0 {
			t.Errorf("with %s: %v\n%s", settings, out.Notes, diff)
		}
	}
}
