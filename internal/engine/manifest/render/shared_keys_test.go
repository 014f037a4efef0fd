package render

import (
	"crypto/tls"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// TestOnlyComparisonsShareKeys: a key that can reach the cluster is never used twice.
func TestOnlyComparisonsShareKeys(t *testing.T) {
	in := helmChart(t, map[string]string{"templates/a.yaml": `
{{- $ca := genCA "ca" 365 }}
{{- $signed := genSignedCert "web" nil nil 30 $ca }}
{{- $self := genSelfSignedCert "web" nil nil 30 }}
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data: {{ dict "ca" $ca.Key "signed" $signed.Key "self" $self.Key "certificate" $signed.Cert | toJson }}
`})
	first := mustRender(t, in)
	if fields := first.NondeterministicFields[first.Manifests[0].ID()]; len(fields) != 4 {
		t.Errorf("unstable fields: %v, want all four", fields)
	}
	comparison := in
	comparison.ForComparison = true
	compared := dataOf(mustRender(t, comparison))
	if compared["a/ca"] != compared["a/signed"] || compared["a/ca"] != compared["a/self"] {
		t.Error("a comparison has generated several keys")
	}
	if _, err := tls.X509KeyPair([]byte(compared["a/certificate"]), []byte(compared["a/signed"])); err != nil {
		t.Errorf("the certificate of a comparison: %v", err)
	}
	seen := map[string]bool{compared["a/ca"]: true}
	for _, out := range []*spec.Output{first, mustRender(t, in)} {
		for name, value := range dataOf(out) {
			if seen[value] {
				t.Errorf("%s was used before", name)
			}
			seen[value] = true
		}
	}
}
