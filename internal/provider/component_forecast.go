package provider

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// announceUnknown tells the other components of the run that the objects of this one are known only at apply.
// unknown are its unknown inputs, and state is nil for a create.
func (r *componentResource) announceUnknown(
	ctx context.Context, c component.Component, unknown []string, prior *record.Prior, m componentModel, state *componentModel,
) []fault.Warning {
	if c.Suspend {
		return nil
	}
	if prior == nil {
		state = &componentModel{}
	}
	ctx, cancel := context.WithTimeout(ctx, estimateTimeout)
	defer cancel()
	u := plan.Unplanned{Component: c, Prior: prior, Warns: len(unknown) > 0 && !r.data.settings.SkipChecks.Has(component.CheckEstimate)}
	if m.onlyValuesAreUnknown(unknown) {
		u.Guess = new(guessesFor(c, m, *state, false).Placeholders[0])
	}
	return r.estimator(ctx, m).AnnounceGuess(ctx, u)
}

// deferralWarning says why the objects of a plan are known only at apply, and what they will probably be.
func deferralWarning(d *plan.Deferral) fault.Warning {
	warning := d.Warning
	if d.Estimate == nil {
		return warning
	}
	if changes, _ := d.Estimate.Lines(); len(changes) > 0 {
		warning.Lines = append(warning.Lines, "", " This is an estimate, rendered with the changes of the other components. The apply can differ.")
		warning.Lines = append(warning.Lines, estimatedChanges(changes)...)
	}
	return warning
}
