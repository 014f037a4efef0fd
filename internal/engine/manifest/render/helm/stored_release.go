package helm

import (
	"errors"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// StoredRelease is the content of a release that Helm has recorded.
type StoredRelease struct {
	// Chart and Version name the chart.
	Chart, Version string
	// Manifest contains the objects, Hooks the manifests of the hooks, and CRDs the files of the
	// folder crds/.
	Manifest    string
	Hooks, CRDs []string
}

// Render turns the recorded manifests into objects, with the same orders and policies as a
// rendering of the chart. It takes only the release from in, not its files and values.
func (d StoredRelease) Render(in spec.Input) (*spec.Output, error) {
	if in.AnnotationPrefix == "" {
		in.AnnotationPrefix = object.AnnotationPrefix
	}

	// The texts are decoded like the output of templates. Their invented paths only appear in messages.
	r := &release{cache: new(Cache), in: in}
	pass := &Pass{ChartName: d.Chart, chartVersion: d.Version}
	texts := map[string]string{d.Chart + "/manifest": d.Manifest}
	for i, hook := range d.Hooks {
		texts[fmt.Sprintf("%s/hook %d", d.Chart, i+1)] = hook
	}
	objects, problems := r.decode(texts)

	for i, file := range d.CRDs {
		found, invalid := r.decode(map[string]string{fmt.Sprintf("%s/crds %d", d.Chart, i+1): file})
		problems = append(problems, invalid...)
		for _, crd := range found {
			crd.Origin.Folder = object.ChartCRDs
			pass.CRDs = append(pass.CRDs, crd.Manifest)
		}
	}

	pass.Objects = objects
	out, err := pass.Output(in)
	return out, errors.Join(append(object.Problems(err), problems...)...)
}
