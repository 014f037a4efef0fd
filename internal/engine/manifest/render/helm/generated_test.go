package helm

import (
	"testing"
	"testing/fstest"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// TestChartsThatGenerateNothing: their templates are not rewritten.
func TestChartsThatGenerateNothing(t *testing.T) {
	for text, rewritten := range map[string]bool{
		"now: {{ .Values.now }}{{ $now := 1 }}{{ $now }} # You can now use randAlpha.": false,
		"a: {{ now }}":            true,
		"a: {{ keys .Values }}":   true,
		"a: {{ .Values.values }}": false,
	} {
		chart := fstest.MapFS{"Chart.yaml": {Data: []byte("{apiVersion: v2, name: app, version: 1.0.0}")}, "templates/a.yaml": {Data: []byte(text)}}
		r, err := newRelease(new(Cache), spec.Input{}, tree.New(spec.Files{FS: chart}))
		if err != nil {
			t.Fatal(err)
		}
		if got := r.chart.generating.texts != nil; got != rewritten {
			t.Errorf("%q is rewritten: %v", text, got)
		}
	}
}
