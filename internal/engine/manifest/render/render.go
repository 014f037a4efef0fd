// Package render turns the files of a component into Kubernetes objects: Helm
// charts, kustomizations and plain YAML (kustomize-and-yaml.md). It only reads a file system. The
// caller answers the lookups of templates. Package sensitive calls it, and finds what derives from
// secrets.
//
// This package chooses the format, and evaluates the templates outside of charts. The packages helm,
// kustomize and plain do the rest.
//
// The output only depends on [spec.Input], which includes random values and times:
//
//   - [spec.Output.Generated] contains all generated values: those of [spec.Input.Generated], used or not, and
//     those that are new in this rendering. To get the same objects again, pass them to the next
//     rendering.
//   - [spec.Output.Nondeterministic] contains the objects that depend on new values. They change in the next
//     rendering, unless it gets these values.
//   - To generate a value again, remove it from [spec.Input.Generated], together with all values whose
//     SignedBy refers to it.
//   - Unused values are kept. Templates that find their Secret in the cluster do not need them until
//     somebody deletes the Secret.
//   - The renderings that search for secrets use the values of the main one, and store none.
//
// Package generate describes how a call is recognised in the next version of a chart.
//
// Templates are evaluated twice, with different generated values and at different times. Objects that differ
// depend on such values. Kustomize runs a second time only if its files differ. During one evaluation the time
// stands still, and it is in UTC. So a laptop and a pipeline get the same plan.
//
// # Packages
//
// Package desired sends a [spec.Input] to package sandbox. In that process, package sensitive calls this one.
// The packages of the formats import only those in earlier rows:
//
//	hook         turns Helm hooks into orders and policies
//	spec         defines input and output, and normalises objects
//	tree         finds and parses files, and names them in errors
//	helm, plain  render a chart, or a folder of manifests
//	kustomize    builds a kustomization, with its bases and charts
//
// Package revision lists why a plan renders a source several times. helmlib/probe/probe.go finds out which API
// versions a chart has asked for.
package render

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/kustomize"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/plain"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// Renderer renders one source after the other. No output depends on an earlier input. The zero value is
// ready for use.
type Renderer struct{ charts helm.Cache }

// Forget ends the renderings of one input; see [helm.Cache.Forget].
func (r *Renderer) Forget() { r.charts.Forget() }

// Render renders the files. It returns all problems together, as joined errors. Each is an
// [*object.Error] if the object or the file is known. With problems, it also returns the valid
// objects, so that callers can find more problems. It returns nil if there are none to continue
// with.
//
// Errors and notes can quote secrets. Package sensitive masks them.
func (r *Renderer) Render(ctx context.Context, in spec.Input) (_ *spec.Output, err error) {
	if in.AnnotationPrefix == "" {
		in.AnnotationPrefix = object.AnnotationPrefix
	}

	src := tree.New(in.Files)
	if src.IsFile() {
		// The user has named a single manifest. It is rendered like a folder without other files.
		if src, err = src.OneFile(); err != nil {
			return nil, err
		}
	}
	folder, err := src.Folder()
	if err != nil {
		return nil, err
	}

	// The order is the precedence of the formats: a chart, then templates, then a kustomization or plain YAML.
	switch {
	case src.IsChart() && in.Early != nil:
		return &spec.Output{Evaluation: helm.EvaluateEarly(&r.charts, in, src)}, nil
	case src.IsChart() && in.Helm.Examine != nil:
		// The caller wants no objects, only the keys of the values that have no effect.
		unused, err := helm.UnusedValues(ctx, &r.charts, in, src)
		return &spec.Output{UnusedValues: unused}, err
	case src.IsChart():
		return helm.Render(ctx, &r.charts, in, src)
	case src.Chart:
		// The user has asked for a chart, but the folder is none.
		return nil, fmt.Errorf("%s has no Chart.yaml, but helm_chart requires a Helm chart. For other manifests, use directory",
			src.FolderName())
	case hasTemplates(in, folder):
		return r.renderTemplates(ctx, in, src)
	}

	// These files are not templates. If they look like templates, the user has probably forgotten to set values.
	out, err := r.renderManifests(ctx, in, src)
	if out != nil {
		err = errors.Join(append(object.Problems(err), out.RemoveUnevaluated())...)
	}
	return out, explainUnevaluated(src, err)
}

// renderManifests renders a folder without a Helm chart, after its templates are evaluated.
func (r *Renderer) renderManifests(ctx context.Context, in spec.Input, src tree.Tree) (*spec.Output, error) {
	if tree.KustomizationFile(src.FS, src.Root()) != "" {
		return kustomize.Render(ctx, &r.charts, in, src)
	}
	return plain.Render(ctx, in, src)
}
