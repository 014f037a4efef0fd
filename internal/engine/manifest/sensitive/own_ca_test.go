package sensitive

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// The function buildCustomCert refuses placeholders. Valid ones would save the search, but they would also mask
// the length, so that existing states would get a plan with changes.
func TestAChartThatReusesItsCA(t *testing.T) {
	in := helmChart(t, map[string]string{"templates/x.yaml": `
{{- $ca := genCA "shop" 365 }}{{ $password := "first-password" }}
{{- with (lookup "v1" "Secret" .Release.Namespace "own").data }}
{{- $ca = buildCustomCert .crt .key }}{{ $password = b64dec .password }}
{{- end }}
{apiVersion: v1, kind: Secret, metadata: {name: own}, data: {crt: {{ b64enc $ca.Cert }}, key: {{ b64enc $ca.Key }}, password: {{ b64enc $password }}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {key: {{ b64enc $ca.Key }}, length: "{{ len $ca.Key }}", sum: "{{ adler32sum $password }}"}}
`})
	first := mustRender(t, in)
	for _, manifest := range first.Manifests {
		if manifest.ID().Kind == "Secret" {
			in.Lookup = func(lookup.Query) (map[string]any, error) { return manifest.Object.Object, nil }
		}
	}
	counted := &countingFS{FS: in.Files.FS}
	in.Files.FS, in.Generated = counted, first.Generated
	if diff := cmp.Diff([]string{"/data/key", "/data/sum"}, mustRender(t, in).LookedUp[idOf("ConfigMap", "x")]); diff != "" {
		t.Error(diff)
	}
	// After the real rendering, the search keeps nothing, the certificate, both, and the key.
	if counted.reads != 5 {
		t.Errorf("%d renderings, want 5", counted.reads)
	}
}
