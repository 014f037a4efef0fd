package check

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/dependency"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// RefuseCycle returns an error if the component depends on itself: its apply would wait forever.
func (k Checker) RefuseCycle(ctx context.Context, p preview.Preview) error {
	c := p.Component
	c.Dependencies = p.Needs()
	// The search for a cycle in other components needs these dependencies before the record has them.
	k.Peers.Dependencies.Store(c.Identity().Key(), c.DependencyNames())
	if p.Baseline.Record != nil && slices.Equal(c.DependencyNames(), p.Baseline.Record.Dependencies) {
		// The dependencies are as recorded, so this component adds no cycle.
		return nil
	}
	return dependency.RefuseCycle(ctx, k.Access, k.Peers, c)
}

// WarnOfUnreadyDependencies returns a warning about the dependencies that are not ready, because the apply
// will wait for them. A missing permission is an error only at apply, because the run may grant it.
func WarnOfUnreadyDependencies(
	ctx context.Context, s *session.Access, c component.Component, needs []component.Identity, applying bool,
) ([]fault.Warning, error) {
	if len(needs) == 0 {
		return nil, nil
	}

	headers, err := dependency.Headers(ctx, s, needs)
	if cluster.ReasonOf(err) == cluster.Forbidden && !applying {
		return []fault.Warning{{
			Title: fmt.Sprintf("The dependencies of component %s could not be checked", c),
			Lines: []string{" " + err.Error(),
				" If another resource in this run grants the permission, add it to depends_on. Otherwise, the apply fails."},
		}}, nil
	}
	if err != nil {
		return nil, err
	}

	unready := phrase.Indented(" ", dependency.Unready(needs, headers))
	if len(unready) == 0 {
		return nil, nil
	}

	count := phrase.Counted(len(unready), "dependency", "dependencies")
	limit := fmt.Sprintf(" The apply starts when they are ready, and fails if that takes longer than ready_timeout (%s).",
		phrase.ShortDuration(c.ReadyTimeout))
	return []fault.Warning{{
		Title: fmt.Sprintf("Component %s will wait for %s", c, count),
		Lines: append(unready, limit, " "+dependency.OrderAdvice),
	}}, nil
}
