package render

import (
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"
)

func inUTF16(order unicode.Endianness, text string) string {
	encoded, _ := unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(text)
	return encoded
}

func TestSavedForms(t *testing.T) {
	const text = "cafe\u0301 \U0001F600"
	two := func(value string) string {
		return configMap("a") + "data:\n  v: |\n    " + value + "\n---\n" + configMap("b")
	}
	chart := map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "values.yaml": "v: " + text + "\n", "values.schema.json": "{}\n",
		"templates/a.yaml": two(`{{ include "v" . }}`), "templates/_h.tpl": `{{ define "v" }}{{ .Values.v }}{{ end }}`,
	}
	sources := map[string]struct {
		helm  int
		files map[string]string
	}{
		"manifests": {files: map[string]string{
			"a.yaml": two(text), "c.json": `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}}`,
		}},
		"kustomization": {files: map[string]string{
			"kustomization.yaml": "resources:\n- a.yaml\npatches:\n- path: p.yaml\n", "a.yaml": two("old"), "p.yaml": two(text),
		}},
		"templates": {files: map[string]string{
			".component-config.yaml": "values:\n  v: " + text + "\n", "a.yaml": two("{{ .v }}"),
		}},
		"chart 3": {helm: 3, files: chart},
		"chart 4": {helm: 4, files: chart},
	}
	crlf := strings.NewReplacer("\n", "\r\n").Replace
	for form, save := range map[string]func(string) string{
		"Notepad":        func(text string) string { return "\ufeff" + crlf(text) },
		"PowerShell":     func(text string) string { return inUTF16(unicode.LittleEndian, crlf(text)) },
		"classic Mac OS": strings.NewReplacer("\n", "\r").Replace,
		"big-endian":     func(text string) string { return inUTF16(unicode.BigEndian, text) },
	} {
		for name, clean := range sources {
			t.Run(name+"/"+form, func(t *testing.T) {
				saved := maps.Clone(clean.files)
				for file, text := range saved {
					saved[file] = save(text)
				}
				in := files(t, saved)
				in.Helm.Version = clean.helm
				out := mustRender(t, in)
				if diff := cmp.Diff(objectsOf(mustRender(t, files(t, clean.files))), objectsOf(out)); diff != "" {
					t.Error(diff)
				}
				if diff := cmp.Diff(map[string]any{"v": text + "\n"}, manifest(t, out, "ConfigMap/a").Object.Object["data"]); diff != "" {
					t.Error(diff)
				}
			})
		}
	}
	whole := inUTF16(unicode.LittleEndian, configMap("a"))
	for _, damaged := range []string{whole[2:], whole[:len(whole)-1], configMap("caf\xe9")} {
		_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{"a.yaml": damaged}))
		wantProblems(t, err, "UTF-8")
	}
}

func TestTypingMistakes(t *testing.T) {
	for text, want := range map[string]string{"a:\n\tb: c\n": "not with tabs", "a:\u00a0b\nc: d\n": "no-break spaces",
		"```yaml\na: b\n```\n": "Markdown fence"} {
		for _, name := range []string{"a.yaml", "kustomization.yaml"} {
			_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{name: text}))
			wantProblems(t, err, want)
		}
	}
}
