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

// compareEmpty returns an error if a fingerprint has given another result than the rendering.
func (pl Planner) compareEmpty(short *shortcut.Empty, rendered *Plan, failure error) error {
	switch {
	case failure != nil || !rendered.NothingToDo:
		return wrongShortcut(short.Preview.Component, "is empty")
	case !pl.Shortcut().HasWarnings(short, rendered.Checked.Warnings):
		return wrongShortcut(short.Preview.Component, "has certain warnings")
	}
	return nil
}

func wrongShortcut(c component.Component, prediction string) error {
	return fault.ComponentErrorf("A shortcut has changed the plan",
		"Without a complete rendering, the plan of component %s %s. The complete rendering disagrees. Please report this bug.", c, prediction)
}

// Shortcut returns what makes and compares fingerprints.
func (pl Planner) Shortcut() shortcut.Finder {
	return shortcut.Finder{Previewer: pl.Previewer, Checker: pl.Checker}
}

// emptyPlan returns a plan that is known to be empty. It tells the other components of the run, and the log.
func (pl Planner) emptyPlan(ctx context.Context, empty *shortcut.Empty) (*Plan, error) {
	p := &Plan{Preview: empty.Preview, Checked: check.Result{Warnings: empty.Warnings}, NothingToDo: true, skippedTrace: empty.Trace}
	pl.Peers.Changing.Delete(session.Operation{Owner: p.Preview.Baseline.Owner.ID})
	pl.Access.Sink(p.Preview.Component.Identity()).Emit(ctx, progress.NotRendering())
	return p, pl.RefuseCycle(ctx, p.Preview)
}
