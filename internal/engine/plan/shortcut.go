package plan

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/shortcut"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// verifyShortcut returns an error if the shortcut has predicted an empty plan, and the complete plan disagrees.
// failure is the error of the complete plan. If it is set, rendered may be nil.
func (pl Planner) verifyShortcut(predicted *shortcut.Empty, rendered *Plan, failure error) error {
	switch {
	case failure != nil || !rendered.NothingToDo:
		return wrongShortcut(predicted.Preview.Component, "is empty")
	case !pl.Shortcut().HasSameWarnings(predicted, rendered.Checked.Warnings):
		return wrongShortcut(predicted.Preview.Component, "has certain warnings")
	}
	return nil
}

// wrongShortcut returns the error for a prediction of the shortcut that the complete plan has disproved.
func wrongShortcut(c component.Component, prediction string) error {
	return fault.ComponentErrorf("A shortcut has changed the plan",
		"Without a complete rendering, the plan of component %s %s. The complete rendering disagrees. Please report this bug.",
		c, prediction)
}

// Shortcut returns the finder of empty plans. It makes a fingerprint of the inputs of an empty plan. While that
// matches, later plans need not render the objects.
func (pl Planner) Shortcut() shortcut.Finder {
	return shortcut.Finder{Previewer: pl.Previewer, Checker: pl.Checker}
}

// emptyPlan returns the plan for a component whose fingerprint shows that nothing changes.
func (pl Planner) emptyPlan(ctx context.Context, empty *shortcut.Empty) (*Plan, error) {
	p := &Plan{
		Preview:      empty.Preview,
		Checked:      check.Result{Warnings: empty.Warnings},
		NothingToDo:  true,
		skippedTrace: empty.Trace,
	}

	// Other components must no longer expect this one to write or delete objects.
	pl.Peers.Changing.Delete(session.Operation{Owner: p.Preview.Baseline.Owner.ID})
	pl.Access.Sink(p.Preview.Component.Identity()).Emit(ctx, progress.NotRendering())

	// This also notes the component's dependencies, so that the plans of the others can find a cycle through it.
	return p, pl.RefuseCycle(ctx, p.Preview)
}
