package plan

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
)

// isOfTemplates reports whether a rendering has failed in a way that other answers of the cluster may prevent.
func isOfTemplates(err error) bool {
	_, ofSource := errors.AsType[*fault.SourceError](err)
	_, exceeds := errors.AsType[*sandbox.LimitError](err)
	_, unresolved := errors.AsType[*fault.UnresolvedError](err)
	return ofSource && !exceeds && !unresolved
}

// explainLack turns the failure of a preview into a missing input, if its templates lack a kind or an object that the run
// may bring. If they lack a kind that no component brings, it adds advice.
func (pl Planner) explainLack(ctx context.Context, v preview.Preview, options Options, failure error) error {
	if !isOfTemplates(failure) {
		return failure
	}
	input, err := pl.Renderer.InputOf(ctx, v.Request())
	if err != nil {
		return failure
	}
	asks := desired.QuestionsOf(input)
	if !asks.Lookups && !asks.AnyAPI && len(asks.Unserved(v.Release.Capabilities.APIVersions)) == 0 {
		return failure
	}
	if !options.Apply {
		awaitPeers(ctx, pl.Peers, v)
	}
	announced := pl.Peers.Forecast.Others(v.Component.Identity().Key())
	// A component that has finished since the failure has left the forecast.
	if served, changed := rediscover(ctx, pl.Access, v.Capabilities); changed {
		v.Release.Capabilities = desired.VisibleCapabilities(v.Component, served)
	}
	t := newTrial(pl, v, asks, forecast.OutlookOf(ctx, announced...))
	_, remaining := t.render(ctx)
	mayHelp := t.future.FoundNew || len(t.future.Matches) > 0 && !isSame(remaining, failure)
	needsProof := isReplacement(v.Baseline, options)
	switch {
	case remaining == nil, mayHelp && !needsProof:
		return missing(failure, notice.Brought(t.causes()))
	case mayHelp:
		return failure // The other error can quote the secrets of other components.
	}
	return t.explainRemaining(ctx, asks, remaining, needsProof)
}

// explainRemaining explains a failure that no known object of another component prevents. With needsProof,
// their unknown objects do not excuse it.
func (t trial) explainRemaining(ctx context.Context, asks desired.Questions, failure error, needsProof bool) error {
	mayMiss := t.future.MayMiss
	lacking := t.lackingAPIs(ctx, asks.Unserved(t.capabilities().APIVersions), failure)
	switch {
	case len(lacking) == 0 && !mayMiss:
		return failure
	case t.planner.Access.Cluster == nil:
		return missing(failure, "The templates ask the cluster, which is not known yet.")
	case t.future.Outlook.IsGuessed() && !needsProof && !t.planner.Peers.Pace.IsApplying():
		return missing(failure, "The templates ask the cluster, and the objects of another component of this run are not known yet.")
	case len(lacking) == 0:
		return failure
	}
	problems := object.Problems(failure)
	last := len(problems) - 1
	problems[last] = fmt.Errorf("%w\n\nThe templates ask for %s, which the cluster does not serve. "+
		"If a component of this run installs it, add that component to depends_on. For a resource of another provider, also set:\n"+
		"  api_versions = [\"%s\"]", problems[last], strings.Join(lacking, ", "),
		strings.Join(slices.Concat(t.of.Component.APIVersions, lacking), `", "`))
	return errors.Join(problems...)
}

// maxSuspects limits the renderings of [trial.lackingAPIs].
const maxSuspects = 16

// lackingAPIs returns those of some API versions with which the templates get past a failure.
func (t trial) lackingAPIs(ctx context.Context, suspects []string, failure error) []string {
	if len(suspects) == 0 {
		return nil
	}
	_, best := t.render(ctx, suspects...)
	if isSame(best, failure) {
		return nil
	}
	needed := suspects
	for _, suspect := range suspects[:min(len(suspects), maxSuspects)] {
		fewer := slices.DeleteFunc(slices.Clone(needed), func(api string) bool { return api == suspect })
		if _, err := t.render(ctx, fewer...); err == nil || isSame(err, best) {
			needed = fewer
		}
	}
	return needed
}

func isSame(a, b error) bool { return a != nil && b != nil && a.Error() == b.Error() }

func missing(failure error, reason string) error {
	return &fault.MissingInputError{
		Field: component.SourceInput, Absent: "a kind or an object that a template needs",
		What: "The source cannot be rendered yet:\n   " + strings.ReplaceAll(failure.Error(), "\n", "\n   ") + "\n " + reason,
	}
}
