package render

import (
	"context"
	"errors"
	"regexp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// NeedsHelm4 reports whether Helm 4 renders a chart that has failed with Helm 3, or at least knows
// all of its functions. failure is the error of the rendering of in.
func (r *Renderer) NeedsHelm4(ctx context.Context, in spec.Input, failure error) bool {
	if failure == nil || in.Helm.Version == 4 || !tree.New(in.Files).IsChart() {
		return false
	}

	in.Helm.Version = 4
	// Nobody sees this output, so one pass is enough.
	in.ForComparison = true
	_, err := r.Render(ctx, in)
	if err == nil {
		return true
	}
	// The chart also fails with Helm 4, perhaps for lack of a value, but may have got past a function that Helm 3
	// lacks.
	return unknownFunction.MatchString(failure.Error()) && !unknownFunction.MatchString(err.Error())
}

var unknownFunction = regexp.MustCompile(`function "\w+" not defined`)

// WithHelm4Advice adds the advice for [Renderer.NeedsHelm4] to the last problem.
func WithHelm4Advice(err error) error {
	problems := object.Problems(err)
	last := len(problems) - 1
	problems[last] = object.WithMessage(problems[last], object.MessageOf(problems[last])+
		"\n\nHelm 4 does not report this error. If the chart is written for Helm 4, set helm_version = 4")
	return errors.Join(problems...)
}
