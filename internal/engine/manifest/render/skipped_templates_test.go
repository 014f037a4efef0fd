package render

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/plain"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

func TestSkippedTemplates(t *testing.T) {
	for name, test := range map[string]struct {
		file, content string
		notes         int
	}{
		"the settings are missing":    {"more/b.yml.gotmpl", configMap("b"), 2},
		"values are no manifest":      {"values.yaml.tpl", "replicas: 1", 1},
		"hidden folders do not count": {".github/b.yaml.tpl", configMap("b"), 1},
		"the settings exist":          {".component-config.yaml", "", 0},
		"a template includes it":      {"b.yaml", `{{ include "a.yaml.tpl" . }}`, 0},
		"a kustomization lists files": {"kustomization.yaml", "", 0},
		"a chart has its own rules":   {"Chart.yaml", "", 0},
	} {
		in := files(t, map[string]string{"a.yaml.tpl": configMap("a"), test.file: test.content})
		if got := plain.NotesOnSkippedTemplates(tree.New(in.Files)); len(got) != test.notes {
			t.Errorf("%s: got %q, want %d notes", name, got, test.notes)
		}
	}
}
