package render

import (
	"slices"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// plainCharts are charts of the corpus that generate nothing.
var plainCharts = []string{
	"alertmanager", "argo-events", "argo-workflows", "cert-manager", "cluster-autoscaler", "descheduler", "external-dns", "fluent-bit",
	"ingress-nginx", "istio-cni",
	"keda", "nats", "node-feature-discovery", "opensearch", "prometheus-adapter", "promtail", "tempo", "temporal", "vault", "velero",
}

// BenchmarkPlainCharts renders charts that generate nothing. They must not pay for the others.
func BenchmarkPlainCharts(b *testing.B) {
	corpus, _ := corpusFolders(b)
	entries := corpusEntries(b)
	var inputs []spec.Input
	for _, entry := range entries {
		if !slices.Contains(plainCharts, entry.Name) {
			continue
		}
		valid := slices.IndexFunc(entry.Builds, func(build corpusBuild) bool { return build.Error == "" })
		in := entry.Builds[valid].input(b, corpus)
		if _, err := new(Renderer).Render(b.Context(), in); err != nil {
			b.Errorf("%s: %v", entry.Name, err)
		}
		inputs = append(inputs, in)
	}
	if b.Failed() || len(inputs) != len(plainCharts) {
		b.Fatalf("the corpus has %d of %d charts", len(inputs), len(plainCharts))
	}
	for b.Loop() {
		for _, in := range inputs {
			if _, err := new(Renderer).Render(b.Context(), in); err != nil {
				b.Fatal(err)
			}
		}
	}
}
