package provider

import (
	"context"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// applyRequest is a request to create or update a component.
//
// on_not_ready = "warn" returns the planned values, because Terraform accepts others only together
// with an error. The next refresh finds the real ones.
//
// After a complete rollback, the state stays as it was, with the former attributes. So the next
// plan is the one that failed. If you revert the configuration, the plan is empty.
type applyRequest struct {
	// state is nil for a create.
	state, planned *componentModel
	// writeOnly are the values that are neither in the plan nor in the state.
	writeOnly types.Dynamic
	// private is also a part of the response.
	private privateStore
}

// apply creates or updates a component. It returns its new state, even if there is an error. Then,
// Terraform marks a created resource as tainted. If nothing was changed, the result is the former
// state, which is nil for a create.
func (r *componentResource) apply(ctx context.Context, req applyRequest, diags *diag.Diagnostics) *componentModel {
	if req.state == nil {
		r.data.replacements.Creating()
	}
	r.data.replacements.Applies(req.planned.identity().String())
	prior, limit := r.applyOptions(ctx, req, diags)
	e := r.engineFor(ctx, *req.planned, diags)
	if e == nil {
		return req.state
	}
	component, unknown := r.component(ctx, *req.planned, req.writeOnly, diags)
	component.Hidden = r.data.hide(req.planned, req.state)
	if len(unknown) > 0 || !r.data.known(req.planned.Cluster.ValueString()) {
		diags.AddError("Inputs are still unknown", "Terraform has started to apply the component before all its inputs were known.")
	}
	if diags.HasError() {
		return req.state
	}
	ctx, cancel := withLimit(ctx, limit)
	defer cancel()
	plan, err := e.Plan(ctx, component, prior, plan.Options{
		Apply: true, Approved: values.KnownEntries(req.planned.Changes), Refreshed: wasRefreshed(ctx, req.private, diags),
	})
	if err == nil {
		err = refuseOtherSource(component, req.planned.artifact(), plan)
	}
	if err != nil {
		addError(diags, fault.OrInterruptedBeforeChanges(ctx, err))
		return req.state
	}
	state, objectsUnknown := req.state, req.planned.Objects.IsUnknown()
	result, err := e.Apply(ctx, plan, values.TextsIfAllKnown(req.planned.Objects))
	if result.Started {
		if !result.RolledBack || state == nil {
			state = req.planned
		}
		state.setUnknownTexts(plan, req.state)
		state.ID = types.StringValue(component.String())
		state.setState(result.State)
		writePrivate(context.WithoutCancel(ctx), req.private, privateKey, record.PackedPrivate(result.Private), diags)
		if component.RenderAtApply && !plan.Suspended && objectsUnknown {
			addWarnings(diags, []fault.Warning{renderedWarning(plan)})
		}
		// The approved plan may not have known the objects, and thus not have announced adoptions.
		addWarnings(diags, plan.Checked.AdoptionWarnings)
	}
	if err == nil {
		r.data.unused.store(ctx, req.planned.identity(), req.private, diags)
	}
	addWarnings(diags, result.Warnings)
	addError(diags, fault.OrInterruptedBeforeChanges(ctx, err))
	if result.Started && !plan.NothingToDo {
		r.data.notify(ctx, component.Identity(), outcome{applying, plan.Preview.Planned.Summary, result.Artifact.Revision, err})
	}
	return state
}

// setUnknownTexts sets the texts about a change that the approved plan could not know.
func (m *componentModel) setUnknownTexts(applied *plan.Plan, former *componentModel) {
	if m.Details.IsUnknown() {
		m.Details = types.StringNull()
	}
	if m.WhatChanges.IsUnknown() {
		m.WhatChanges = types.StringNull()
	}
	if m.Summary.IsUnknown() && applied.NothingToDo && former != nil {
		m.Summary = former.Summary
	}
	if m.Summary.IsUnknown() {
		m.Summary = types.StringValue(applied.Preview.Planned.Summary)
	}
}

// refuseOtherSource returns an error if a reference or a base in git has moved since Terraform repeated the plan.
func refuseOtherSource(c component.Component, approved component.Artifact, now *plan.Plan) error {
	if now.NothingToDo || now.Preview.Component.Pin == nil && !c.AllowRemoteBases || approved.Digest == "" {
		return nil
	}
	return engine.RefuseMoved(c, approved, now.Preview.Planned.Artifact)
}

// applyOptions returns what is known about the component before an apply, and how long the apply may
// take. prior is nil for a create, and for a resource that was moved from another provider.
func (r *componentResource) applyOptions(
	ctx context.Context, req applyRequest, diags *diag.Diagnostics,
) (prior *record.Prior, limit time.Duration) {
	limitOf := req.planned.Timeouts.Create
	if req.state != nil {
		limitOf = req.planned.Timeouts.Update
	}
	limit, problems := limitOf(ctx, 0)
	diags.Append(problems...)
	if req.state != nil && !req.state.isNameless() {
		known := req.state.prior(readComponentPrivate(ctx, req.private, diags))
		prior = &known
	}
	return prior, limit
}

// withLimit limits the time of an operation, unless the limit is zero.
func withLimit(ctx context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	if limit <= 0 {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, limit)
}
