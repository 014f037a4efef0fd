package desired

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestWhichValuesHaveNoEffect(t *testing.T) {
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
	values := map[string]any{"replicas": 1}
	plain := chartWith("")
	plain.Source = source.Files{"kustomization.yaml": "resources: [a.yaml]", "a.yaml": manifest}
	for name, c := range map[string]struct {
		component component.Component
		values    map[string]any
		unused    int
		ignored   bool
	}{
		"a chart does not read it": {chartWith(manifest), values, 1, false},
		"a chart reads it":         {chartWith(manifest[:len(manifest)-1] + ", data: {a: '{{ .Values.replicas }}'}}"), values, 0, false},
		"a kustomization has none": {plain, nil, 0, false},
		"a kustomization has some": {plain, values, 0, true},
	} {
		rendered, err := offline().Render(t.Context(), c.component, &inputs.Set{Source: c.component.Source, Values: c.values}, ReleaseState{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if unused := rendered.UnusedValues(t.Context(), c.values, nil); len(unused) != c.unused || rendered.IgnoresValues() != c.ignored {
			t.Errorf("%s: %v are unused, and all are ignored: %t", name, unused, rendered.IgnoresValues())
		}
	}
}
