package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// ModifyPlan plans and checks files, digest and version.
func (r *blueprintResource) ModifyPlan(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	if r.data == nil {
		return
	}
	prior, state := r.priorOf(ctx, req, &resp.Diagnostics)
	if req.Plan.Raw.IsNull() || r.data.destroying {
		return
	}
	var plan blueprintModel
	var configured types.Map
	resp.Diagnostics.Append(req.Plan.Get(ctx, &plan)...)
	resp.Diagnostics.Append(req.Config.GetAttribute(ctx, path.Root("files"), &configured)...)
	if resp.Diagnostics.HasError() {
		return
	}
	plan.setID()
	unknown := values.UnknownNames(ctx, map[string]attr.Value{
		"files":     configured,
		"directory": plan.Directory,
		"name":      plan.Name,
		"namespace": plan.Namespace,
		"cluster":   plan.Cluster,
		"storage":   plan.Storage,
	})
	if len(unknown) > 0 {
		plan.setUnknown(ctx)
		resp.Diagnostics.Append(resp.Plan.Set(ctx, &plan)...)
		return
	}
	if configured.IsNull() {
		plan.Files = directoryFiles(ctx, plan.Directory.ValueString(), &resp.Diagnostics)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	planned := r.planContent(ctx, &plan, state, prior, &resp.Diagnostics)
	if planned {
		resp.Diagnostics.Append(resp.Plan.Set(ctx, &plan)...)
	}
}

// planContent checks a blueprint whose files are known, and reports whether it has planned their digest and version.
func (r *blueprintResource) planContent(
	ctx context.Context, plan *blueprintModel, state blueprintModel, prior *blueprint.Private, diags *diag.Diagnostics,
) bool {
	cluster := plan.Cluster.ValueString()
	creates := prior == nil
	e, connectErr := r.data.engineOf(ctx, cluster)
	replaces := prior != nil && (state.identity() != plan.identity() || state.storage() != plan.storage())
	if connectErr == nil && replaces {
		prior = nil
		addWarnings(diags, e.BlueprintReplaced(ctx, state.identity()))
	}
	options := blueprint.PlanOptions{
		Prior: prior,
		IsReplaced: func() bool {
			return r.data.replacements.IsReplaced(ctx, blueprintInstance(*plan, blueprint.Private{}).Owner)
		},
	}
	var digest string
	var warnings []fault.Warning
	err := connectErr
	if err == nil {
		digest, warnings, err = e.CheckBlueprint(ctx, plan.blueprint(), options)
	}
	var offline *engine.Engine
	var unusable []fault.Warning
	if creates {
		offline, unusable = r.data.engineForCreate(ctx, cluster, "blueprint "+plan.ID.ValueString(), err)
	}
	if offline != nil {
		addWarnings(diags, unusable)
		digest, warnings, err = offline.CheckBlueprint(ctx, plan.blueprint(), options)
	} else if connectErr != nil {
		addConfigErrors(diags, connectErr)
		return false
	}
	addWarnings(diags, warnings)
	if prior != nil && r.data.skipsUnreachable(err) {
		diags.AddWarning("Blueprint "+plan.ID.ValueString()+" was not planned", notPlanned)
		return false
	}
	addError(diags, err)
	if diags.HasError() {
		return false
	}
	plan.setContent(values.Texts(plan.Files), digest)
	plan.setOverview(state.Files)
	if prior != nil && digest != state.Digest.ValueString() {
		addWarnings(diags, e.BlueprintChanged(ctx, plan.identity(), digest))
	}
	if prior != nil && e.MovesFrom(ctx, prior.ClusterID) {
		// Without a change, Terraform would not store the blueprint in the new cluster.
		plan.Version = types.StringUnknown()
	}
	return true
}

// priorOf reads state and private state, and notes that the instance is planned.
func (r *blueprintResource) priorOf(
	ctx context.Context, req resource.ModifyPlanRequest, diags *diag.Diagnostics,
) (*blueprint.Private, blueprintModel) {
	var state blueprintModel
	if req.State.Raw.IsNull() {
		return nil, state
	}
	diags.Append(req.State.Get(ctx, &state)...)
	stored := readBlueprintPrivate(ctx, req.Private, state, diags)
	isDeletion := req.Plan.Raw.IsNull()
	wantedByOther := r.data.replacements.Planned(blueprintInstance(state, stored), isDeletion)
	if wantedByOther {
		diags.AddError("The blueprint already exists", managedTwice("blueprint "+state.ID.ValueString()))
	}
	return &stored, state
}

// directoryFiles returns the files of the attribute directory.
func directoryFiles(ctx context.Context, directory string, diags *diag.Diagnostics) types.Map {
	files, err := source.Directory{Path: directory}.Texts(ctx)
	if err != nil {
		addError(diags, &fault.InputError{Field: "directory", Err: err})
		return types.MapNull(types.StringType)
	}
	return textsValue(files)
}
