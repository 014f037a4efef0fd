package trial

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
)

// possibleInfluence returns what a component without any known objects may do to those of a plan; nil for nothing. An
// example is a component whose chart version is unknown until the apply: it may install any CRD. The result names no
// changed object, so an object that the API server refuses still fails the plan.
func (pc *peerCheck) possibleInfluence(ctx context.Context, t trial) *notice.Influence {
	unknown := slices.DeleteFunc(slices.Clone(t.future.Effects), func(e forecast.Effect) bool { return !e.Unknown })
	// A plan without a cluster does not know what the cluster lacks, so any kind would seem to be missing.
	if len(unknown) == 0 || pc.current.Baseline.IsOffline() {
		return nil
	}

	var causes []notice.Cause
	apis := pc.decisiveAPIs(ctx)
	for _, effect := range unknown {
		for _, api := range apis {
			causes = append(causes, notice.Cause{What: api, Component: effect.Component, Does: "may install"})
		}
		for _, query := range pc.queries {
			if pc.mayChange(query, effect) {
				causes = append(causes, notice.Cause{
					What:      forecast.IDOf(query).String(),
					Component: effect.Component,
					Does:      "may write",
				})
			}
		}
	}

	if len(causes) == 0 {
		return nil
	}
	return &notice.Influence{Causes: causes}
}

// decisiveAPIs returns the API versions that a new component asks for and the cluster lacks, if its objects differ
// with them. A chart that only mentions such a kind in its notes keeps its exact plan.
func (pc *peerCheck) decisiveAPIs(ctx context.Context) []string {
	if !pc.current.Baseline.IsCreate() {
		// An update keeps the kinds of its refresh.
		return nil
	}
	t, apis := pc.installableAPIs(ctx)
	if len(apis) == 0 || t.findInfluence(ctx, apis...) == nil {
		return nil
	}
	return apis
}

// mayChange reports whether a component with unknown objects can change the answer to a lookup. It may add to a list,
// create an object that is missing, or update one of its own. It does not write an object of this component, such as
// the Secret in which a chart looks for its password.
func (pc *peerCheck) mayChange(query lookup.Query, unknown forecast.Effect) bool {
	id := forecast.IDOf(query)
	rendered := pc.current.Desired.Rendered
	if slices.ContainsFunc(rendered.Wants, func(own *component.Want) bool { return own.ID == id }) {
		return false
	}

	isList := id.Name == ""
	return isList || slices.Contains(rendered.Missed, id) || slices.Contains(unknown.Inventory, id)
}
