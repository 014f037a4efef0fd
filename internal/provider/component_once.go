package provider

import (
	"context"
	"maps"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

func reconcilePolicyAttribute() schema.Attribute {
	return schema.StringAttribute{
		Optional: true,
		MarkdownDescription: "With `Once`, the provider installs the component, and stops updating its objects once the component " +
			"has been ready. It then ignores drift, and only warns about changed inputs. You can still destroy the component. " +
			"See [Install once](../guides/shared-objects.md#install-once-then-let-go). Accepted value, in any letter case: `Once`. " +
			"Default: every apply reconciles the objects.",
		Validators: []validator.String{validate.OneOfInAnyCase(nil, policyValues("reconcile_policy")...)},
	}
}

// isOnce reports whether a model, which may be nil, has the policy.
func isOnce(m *componentModel) bool {
	return m != nil && canonicalPolicy("reconcile_policy", m.ReconcilePolicy).ValueString() == string(component.ReconcileOnce)
}

// isLeftAlone reports whether the step from a state to a planned model leaves the cluster as it is.
func (r *componentResource) isLeftAlone(
	ctx context.Context, state, planned *componentModel, private privateReader, diags *diag.Diagnostics,
) bool {
	if !isOnce(planned) || state == nil || state.isNameless() || len(planned.renamed(*state)) > 0 {
		return false
	}
	prior := state.prior(readComponentPrivate(ctx, private, diags))
	// A plan reports a connection that cannot be used.
	e, err := r.data.engineOf(ctx, state.Cluster.ValueString())
	return prior.Private.Installed && (err != nil || !e.MayReinstall(ctx, state.identity(), prior))
}

// planByPolicy plans a component as usual, unless it is left alone.
//
// With reconcile_policy = "Once", the engine neither plans nor applies a component that was ready
// once. Its computed attributes stay as they are, and an update only stores the configuration.
func (r *componentResource) planByPolicy(ctx context.Context, req planRequest, diags *diag.Diagnostics) planResponse {
	if r.data.destroying || !r.isLeftAlone(ctx, req.state, req.proposed, req.private, diags) {
		revealDrift(ctx, req.state, req.private, diags)
		return r.plan(ctx, req, diags)
	}
	stored := readComponentPrivate(ctx, req.private, diags)
	if r.data.replacements.Planned(instanceOf(stored), false) {
		diags.AddError("The component already exists", managedTwice("component "+req.state.ID.ValueString()))
		return planResponse{}
	}
	plan := *req.proposed
	plan.ID, plan.ValuesWO = req.state.ID, types.DynamicNull()
	plan.keepEquivalent(*req.state)
	plan.keepComputed(req.state)
	c, unknown := r.component(ctx, plan, req.writeOnly, diags)
	c.Hidden = r.data.hide(&plan, req.state)
	if e := r.engineFor(ctx, plan, diags); !diags.HasError() {
		warnings, err := e.Unapplied(ctx, c, req.state.prior(stored), append(unknown, plan.unknownSettings(ctx)...))
		addWarnings(diags, warnings)
		if !r.data.skips(err) {
			addError(diags, err)
		}
	}
	return planResponse{planned: &plan}
}

// updateByPolicy applies a component as usual, unless it is left alone.
func (r *componentResource) updateByPolicy(ctx context.Context, req applyRequest, diags *diag.Diagnostics) *componentModel {
	if r.isLeftAlone(ctx, req.state, req.planned, req.private, diags) {
		r.data.replacements.Applies(req.planned.identity().String())
		return req.planned
	}
	revealDrift(ctx, req.state, req.private, diags)
	return r.apply(ctx, req, diags)
}

// driftKey contains the [hiddenDrift] in private state.
const driftKey = "drift"

// hiddenDrift is what the last refresh would have changed in objects and changes. A refresh cannot see
// that the configuration no longer has the policy, and the plan after it must show the drift.
type hiddenDrift struct {
	Objects textEdits `json:"objects,omitempty"`
	Changes textEdits `json:"changes,omitempty"`
}

// hideDrift moves the drift of a component that is left alone from a refresh to private state, and drops
// the warnings.
func hideDrift(ctx context.Context, state *componentModel, refreshed *engine.Refreshed, private privateWriter, diags *diag.Diagnostics) {
	if !isOnce(state) || !refreshed.Private.Installed {
		diags.Append(private.SetKey(ctx, driftKey, nil)...)
		return
	}
	objects, changes := values.TextsIfAllKnown(state.Objects), values.TextsIfAllKnown(state.Changes)
	writePrivate(ctx, private, driftKey, hiddenDrift{editsOf(objects, refreshed.Objects), editsOf(changes, refreshed.Changes)}, diags)
	refreshed.Objects, refreshed.Changes, refreshed.Warnings = objects, changes, nil
}

// revealDrift makes a state, which may be nil, what a refresh without the policy would have made it.
func revealDrift(ctx context.Context, state *componentModel, private privateReader, diags *diag.Diagnostics) {
	var drift hiddenDrift
	if isOnce(state) && readPrivate(ctx, private, driftKey, &drift, diags) {
		state.Objects, state.Changes = drift.Objects.applyTo(state.Objects), drift.Changes.applyTo(state.Changes)
	}
}

// textEdits are the new texts of a map, by key. nil removes a key.
type textEdits map[string]*string

func editsOf(before, after map[string]string) textEdits {
	edits := textEdits{}
	for key := range before {
		edits[key] = nil
	}
	for key, text := range after {
		edits[key] = &text
		if before[key] == text {
			delete(edits, key)
		}
	}
	return edits
}

func (e textEdits) applyTo(attribute types.Map) types.Map {
	texts := map[string]string{}
	maps.Copy(texts, values.TextsIfAllKnown(attribute))
	for key, text := range e {
		delete(texts, key)
		if text != nil {
			texts[key] = *text
		}
	}
	return textsValue(texts)
}
