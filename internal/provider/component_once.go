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
			"has been ready. With `Exact`, fields that were added with kubectl count as drift. Accepted values, in any letter case: " +
			"`Once`, `Exact`. Default: every apply reconciles the objects.",
		Validators: []validator.String{validate.Policy(nil, policyValues("reconcile_policy")...)},
	}
}

// hasOncePolicy reports whether a model, which may be nil, has reconcile_policy = "Once".
func hasOncePolicy(m *componentModel) bool {
	return m != nil &&
		canonicalPolicy("reconcile_policy", m.ReconcilePolicy).ValueString() == string(component.ReconcileOnce)
}

// isInstalledOnce reports whether a component has reconcile_policy = "Once", and its installation is
// over because it has been ready. Plan and apply then leave the cluster as it is.
func (r *componentResource) isInstalledOnce(
	ctx context.Context, state, planned *componentModel, private privateReader, diags *diag.Diagnostics,
) bool {
	if !hasOncePolicy(planned) {
		return false
	}
	if state == nil || state.isMovedObject() || len(planned.changedIdentityAttributes(*state)) > 0 {
		// A create is an installation. So are the first apply after a move from a single object of another
		// provider, and the replacement that follows from a new name.
		return false
	}

	prior := state.prior(readComponentPrivate(ctx, private, diags))
	// With allow_cluster_change, the provider may now point to a new cluster, which needs an installation. If the
	// connection fails, that cannot be checked, so an installed component counts as installed. The plan reports the
	// error of the connection later.
	e, err := r.data.engineOf(ctx, state.Cluster.ValueString())
	return prior.Private.Installed && (err != nil || !e.MayReinstall(ctx, state.identity(), prior))
}

// planByPolicy plans a component as usual, unless it has reconcile_policy = "Once" and is installed.
// Then its computed attributes stay as they are, and the plan only warns about changed inputs.
func (r *componentResource) planByPolicy(ctx context.Context, req planRequest, diags *diag.Diagnostics) planResponse {
	// terraform destroy first plans the configuration, and uses nothing of that plan. r.plan returns early then,
	// whereas the code below would read the source and the cluster, and could fail.
	if r.data.destroying || !r.isInstalledOnce(ctx, req.state, req.proposed, req.private, diags) {
		revealDrift(ctx, req.state, req.private, diags)
		return r.plan(ctx, req, diags)
	}

	// The plan of another resource may have found this component, and assumed that it replaces this
	// instance. A plan for this instance proves that wrong: both resources want the same component.
	stored := readComponentPrivate(ctx, req.private, diags)
	wantedByOther := r.data.replacements.NotePlan(instanceOf(stored), false)
	if wantedByOther {
		diags.AddError("The component already exists", managedTwice("component "+req.state.ID.ValueString()))
		return planResponse{}
	}

	model := *req.proposed
	model.ID = req.state.ID
	model.ValuesWO = types.DynamicNull() // A plan must not contain write-only values.
	model.keepEquivalent(*req.state)
	model.keepComputed(req.state)

	// The user may expect a changed source or value to take effect, so a warning says that it will not.
	comp, unknownInputs := r.toComponent(ctx, model, req.writeOnly, diags)
	comp.Hidden = r.data.hideSecrets(&model, req.state)
	e := r.engineFor(ctx, model, diags)
	if !diags.HasError() {
		unknownInputs = append(unknownInputs, model.unknownSettings(ctx)...)
		warnings, err := e.WarnOfUnappliedInputs(ctx, comp, req.state.prior(stored), unknownInputs)
		addWarnings(diags, warnings)
		// on_unreachable can allow a plan without an answer from the cluster.
		if !r.data.skipsUnreachable(err) {
			addError(diags, err)
		}
	}
	return planResponse{planned: &model}
}

// updateByPolicy applies a component as usual, unless it has reconcile_policy = "Once" and is installed.
// Then the update only stores the configuration in the state.
func (r *componentResource) updateByPolicy(
	ctx context.Context, req applyRequest, diags *diag.Diagnostics,
) *componentModel {
	if r.isInstalledOnce(ctx, req.state, req.planned, req.private, diags) {
		// From now on, component_secret no longer expects an apply to create a missing value.
		r.data.replacements.NoteApplyStarted(req.planned.identity().String())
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

// hideDrift moves the drift that a refresh has found into private state, and drops the refresh's warnings,
// if the component has reconcile_policy = "Once" and is installed. Others may change its objects then.
func hideDrift(
	ctx context.Context, state *componentModel, refreshed *engine.Refreshed, private privateWriter,
	diags *diag.Diagnostics,
) {
	if !hasOncePolicy(state) || !refreshed.Private.Installed {
		// The state gets the drift as usual, so what an earlier refresh has hidden is obsolete.
		diags.Append(private.SetKey(ctx, driftKey, nil)...)
		return
	}

	objects := values.TextsIfAllKnown(state.Objects)
	changes := values.TextsIfAllKnown(state.Changes)
	drift := hiddenDrift{
		Objects: editsOf(objects, refreshed.Objects),
		Changes: editsOf(changes, refreshed.Changes),
	}
	writePrivate(ctx, private, driftKey, drift, diags)

	refreshed.Objects = objects
	refreshed.Changes = changes
	refreshed.Warnings = nil
}

// revealDrift puts the drift that [hideDrift] has stored into a state, which may be nil. It matters right after the
// user has removed reconcile_policy = "Once" from the configuration. The state still has the policy, so the refresh has
// hidden the drift, but the plan must show it.
func revealDrift(ctx context.Context, state *componentModel, private privateReader, diags *diag.Diagnostics) {
	var drift hiddenDrift
	if hasOncePolicy(state) && readPrivate(ctx, private, driftKey, &drift, diags) {
		state.Objects = drift.Objects.applyTo(state.Objects)
		state.Changes = drift.Changes.applyTo(state.Changes)
	}
}

// textEdits are the new texts of a map, by key. nil removes a key.
type textEdits map[string]*string

// editsOf returns the edits that turn before into after.
func editsOf(before, after map[string]string) textEdits {
	edits := textEdits{}
	for key := range before {
		edits[key] = nil // It counts as removed, unless the next loop finds it.
	}
	for key, text := range after {
		edits[key] = &text
		if before[key] == text {
			delete(edits, key)
		}
	}
	return edits
}

// applyTo returns an edited copy of an attribute such as "objects".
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
