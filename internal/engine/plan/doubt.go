package plan

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
)

// doubt returns what components whose objects cannot be guessed may do to those of a plan; nil for nothing.
// It names no changed object, because a mere possibility excuses no error.
func (s *seer) doubt(ctx context.Context, t trial) *notice.Influence {
	unknown := slices.DeleteFunc(slices.Clone(t.future.Outlook), func(e forecast.Effect) bool { return !e.Unknown })
	if len(unknown) == 0 || s.of.Baseline.IsOffline() {
		return nil
	}
	var causes []notice.Cause
	apis := s.decisiveAPIs(ctx)
	for _, effect := range unknown {
		for _, api := range apis {
			causes = append(causes, notice.Cause{What: api, Component: effect.Component, Does: "may install"})
		}
		for _, query := range s.queries {
			if s.mayChange(query, effect) {
				causes = append(causes, notice.Cause{What: forecast.IDOf(query).String(), Component: effect.Component, Does: "may write"})
			}
		}
	}
	if len(causes) == 0 {
		return nil
	}
	return &notice.Influence{Causes: causes}
}

// decisiveAPIs returns the API versions that a create asks for in vain, if it renders differently with them.
func (s *seer) decisiveAPIs(ctx context.Context) []string {
	if !s.of.Baseline.IsCreate() {
		return nil
	}
	t, apis := s.installableAPIs(ctx)
	if len(apis) == 0 || t.influence(ctx, apis...) == nil {
		return nil
	}
	return apis
}

// mayChange reports whether a component with unknown objects can change the answer to a lookup.
func (s *seer) mayChange(query lookup.Query, unknown forecast.Effect) bool {
	id, rendered := forecast.IDOf(query), s.of.Desired.Rendered
	if slices.ContainsFunc(rendered.Wants, func(own *component.Want) bool { return own.ID == id }) {
		return false
	}
	return id.Name == "" || slices.Contains(rendered.Missed, id) || slices.Contains(unknown.Inventory, id)
}
