package render

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestTemplateStory renders a source as users of component-operator have it: an
// entry folder with its own delimiters and helpers, a base outside of it, and
// files that are chosen by a value.
func TestTemplateStory(t *testing.T) {
	in := files(t, map[string]string{
		"release":                           "4.5.6\n",
		"stages/test.yaml":                  "verbosity: 9\n",
		"stages/live.yaml":                  "verbosity: 1\n",
		"bases/info/.component-config.yaml": "includedFiles: [../../release]\n",
		"bases/info/_lib.tpl":               "{{- define \"release\" -}}\n{{- readFile \"../../release\" | toString | trim -}}\n{{- end -}}\n",
		"bases/info/info.yaml":              configMapOf("{{ name }}-info", "  release: {{ include \"release\" . }}\n  rule: '{{ printf \"%s\" \"{{ $labels.pod }}\" }}'\n"),
		"entry/.component-config.yaml":      "leftTemplateDelimiter: '<%'\nrightTemplateDelimiter: '%>'\nincludedFiles: [../stages]\nincludedKustomizations: [../bases/info]\n",
		"entry/_lib.tpl": `<%- define "labels" -%>
app: <% name %>
<%- end -%>
<%- define "image" -%>
<%- with .image -%><% .repository | default "nginx" %>:<% .tag | default "latest" %><%- else -%>nginx:latest<%- end -%>
<%- end -%>
<%- define "verbosity" -%>
<%- (.stage | default "live" | printf "../stages/%s.yaml" | readFile | toString | fromYaml).verbosity -%>
<%- end -%>
`,
		"entry/kustomization.yaml": "resources:\n- settings.yaml\n- ../bases/info\nlabels:\n- pairs:\n    <%- include \"labels\" . | nindent 6 %>\n",
		"entry/settings.yaml":      configMapOf("<% name %>", "  image: <% include \"image\" . %>\n  verbosity: <% include \"verbosity\" . | quote %>\n  other: '{{ .Untouched }}'\n"),
	})
	in.Files.Path = "entry"
	for name, test := range map[string]struct {
		values map[string]any
		want   map[string]any
	}{
		"defaults": {nil, map[string]any{"image": "nginx:latest", "verbosity": "1", "other": "{{ .Untouched }}"}},
		"a stage": {
			map[string]any{"stage": "test", "image": map[string]any{"tag": "alpine"}},
			map[string]any{"image": "nginx:alpine", "verbosity": "9", "other": "{{ .Untouched }}"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			in.Values = test.values
			out := mustRender(t, in)
			settings, info := manifest(t, out, "ConfigMap/shop").Object, manifest(t, out, "ConfigMap/shop-info")
			if diff := cmp.Diff(test.want, settings.Object["data"]); diff != "" {
				t.Errorf("settings (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(map[string]any{"release": "4.5.6", "rule": "{{ $labels.pod }}"}, info.Object.Object["data"]); diff != "" {
				t.Errorf("info (-want +got):\n%s", diff)
			}
			if settings.GetLabels()["app"] != "shop" || info.Object.GetLabels()["app"] != "shop" || info.Origin.File != "bases/info/info.yaml" {
				t.Errorf("labels %v and %v, origin %v", settings.GetLabels(), info.Object.GetLabels(), info.Origin)
			}
		})
	}
}
