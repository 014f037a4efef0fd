package provider

import (
	"context"
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/planmodifier"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/stringplanmodifier"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// defaultHistoryLimit is the number of earlier versions that a blueprint keeps.
const defaultHistoryLimit = 10

// blueprintModel is a blueprint in configuration, plan and state.
type blueprintModel struct {
	Name         types.String `tfsdk:"name"`
	Namespace    types.String `tfsdk:"namespace"`
	Cluster      types.String `tfsdk:"cluster"`
	Files        types.Map    `tfsdk:"files"`
	Directory    types.String `tfsdk:"directory"`
	Storage      types.String `tfsdk:"storage"`
	HistoryLimit types.Int64  `tfsdk:"history_limit"`

	ID          types.String `tfsdk:"id"`
	Digest      types.String `tfsdk:"digest"`
	Version     types.String `tfsdk:"version"`
	WhatChanges types.String `tfsdk:"what_changes"`
}

// blueprintSchema describes the resource component_blueprint. Its computed
// attributes have no plan modifiers: ModifyPlan plans all of them.
func blueprintSchema() schema.Schema {
	replace := []planmodifier.String{stringplanmodifier.RequiresReplace()}
	return schema.Schema{
		MarkdownDescription: "Stores a chart, a kustomization or plain manifests in the cluster, so that many components can use " +
			"them. Components of other configurations can use them, too.",
		Attributes: map[string]schema.Attribute{
			"name": schema.StringAttribute{
				Required:            true,
				MarkdownDescription: "Name of the blueprint, a DNS subdomain without `--`. If you change it, the blueprint is replaced.",
				PlanModifiers:       replace,
				Validators:          []validator.String{validate.BlueprintName()},
			},
			"namespace": schema.StringAttribute{
				Required: true,
				MarkdownDescription: "Namespace of the blueprint. The provider creates it if it does not exist. If you change it, the " +
					"blueprint is replaced.",
				PlanModifiers: replace,
				Validators:    []validator.String{validate.DNSLabel()},
			},
			"cluster": clusterAttribute("blueprint", replace),
			"files": schema.MapAttribute{
				Optional:    true,
				Computed:    true,
				ElementType: types.StringType,
				MarkdownDescription: "Files of the blueprint, as a map from paths to contents: `{ \"app.yaml\" = file(\"app.yaml\") " +
					"}`. Paths are relative, and can contain folders. The files can total at most 10 MiB. Terraform shows them " +
					"and keeps them in its state, so use templates or encrypted files for secret values. With `directory`, the " +
					"provider fills in this argument.",
				Validators: []validator.Map{validate.SomeFiles()},
			},
			"directory": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Path of a local directory with the files of the blueprint. All of them must be text files. Set " +
					"either `files` or `directory`. You can set both only if they contain the same files, as in a configuration " +
					"that Terraform generates for an import.",
				Validators: []validator.String{stringvalidator.LengthAtLeast(1)},
			},
			"storage": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Where to store the files. `secret` uses Secrets, which also contain earlier versions. `crd` " +
					"uses a `Blueprint` custom resource of component-operator, which must be installed. The operator's " +
					"components can then use the files, too, but the size limit is 1 MiB. Default: `secret`. If you change it, " +
					"the blueprint is replaced.",
				PlanModifiers: []planmodifier.String{
					stringplanmodifier.RequiresReplaceIf(replaceIfStorageChanges, "A different storage replaces the blueprint.",
						"A different storage replaces the blueprint."),
				},
				Validators: []validator.String{validate.OneOf(blueprint.Storages...)},
			},
			"history_limit": schema.Int64Attribute{
				Optional: true,
				MarkdownDescription: fmt.Sprintf("Number of earlier versions to keep. Versions that components use are always kept. "+
					"Default: `%d`.",
					defaultHistoryLimit),
				Validators: []validator.Int64{int64validator.AtLeast(1)},
			},
			"id": schema.StringAttribute{
				Computed:            true,
				MarkdownDescription: "Namespace and name of the blueprint, as `namespace/name` or `cluster:namespace/name`.",
			},
			"digest": schema.StringAttribute{Computed: true,
				MarkdownDescription: "Digest of the files, such as `sha256:…`. The plan already shows " +
					"it. Use it for `source.blueprint.digest` of a component."},
			"version": schema.StringAttribute{Computed: true,
				MarkdownDescription: "Name of the current version. It consists of the blueprint's name, " +
					"`--`, and the beginning of the digest."},
			overviewAttribute: schema.StringAttribute{Computed: true,
				MarkdownDescription: "Names of the files that the plan adds, changes or removes, with the numbers of their changed " +
					"lines. It never shows their content. The text is for people, and is null if no file changes."},
		},
	}
}

// identity returns the identity of the blueprint.
func (m blueprintModel) identity() component.Identity {
	return component.Identity{
		Cluster:   m.Cluster.ValueString(),
		Namespace: m.Namespace.ValueString(),
		Name:      m.Name.ValueString(),
	}
}

// storage returns where the blueprint is stored. If the argument is null or unknown, that is the default.
func (m blueprintModel) storage() blueprint.Storage {
	return blueprint.Storage(values.StringOr(m.Storage, blueprint.Storages[0]))
}

// replaceIfStorageChanges replaces a blueprint if its storage changes. It is no change if the user adds or
// removes storage = "secret", which is the default.
func replaceIfStorageChanges(
	_ context.Context, req planmodifier.StringRequest, resp *stringplanmodifier.RequiresReplaceIfFuncResponse,
) {
	before := blueprintModel{Storage: req.StateValue}.storage()
	after := blueprintModel{Storage: req.PlanValue}.storage()
	resp.RequiresReplace = before != after
}

// isIdentityKnown reports whether the identity of the blueprint is known.
func (m blueprintModel) isIdentityKnown() bool {
	return !m.Name.IsUnknown() && !m.Namespace.IsUnknown() && !m.Cluster.IsUnknown()
}

// blueprint converts the model for the engine.
func (m blueprintModel) blueprint() blueprint.Blueprint {
	limit := int64(defaultHistoryLimit)
	if !m.HistoryLimit.IsNull() && !m.HistoryLimit.IsUnknown() {
		limit = m.HistoryLimit.ValueInt64()
	}

	return blueprint.Blueprint{
		Identity:     m.identity(),
		Storage:      m.storage(),
		Files:        values.Texts(m.Files),
		HistoryLimit: int(limit),
		Inputs:       inputsOf(m, blueprintSchema()),
	}
}

// setID sets the ID, which is unknown until the identity is known.
func (m *blueprintModel) setID() {
	m.ID = types.StringUnknown()
	if m.isIdentityKnown() {
		m.ID = types.StringValue(m.identity().String())
	}
}

// setContent sets the files, their digest, and the name of their version, which includes that of the blueprint.
func (m *blueprintModel) setContent(files map[string]string, digest string) {
	m.Files = textsValue(files)
	m.Digest = types.StringValue(digest)
	m.Version = types.StringUnknown()
	if m.isIdentityKnown() {
		m.Version = types.StringValue(blueprint.VersionName(m.Name.ValueString(), digest))
	}
}

// setUnknown plans the attributes that depend on the files as known after apply. That includes the files
// themselves if they come from a directory whose path is unknown.
func (m *blueprintModel) setUnknown(ctx context.Context) {
	if len(values.UnknownNames(ctx, map[string]attr.Value{"directory": m.Directory})) > 0 {
		m.Files = types.MapUnknown(types.StringType)
	}
	m.Digest = types.StringUnknown()
	m.Version = types.StringUnknown()
	m.WhatChanges = types.StringUnknown()
}

// setOverview plans the attribute "what_changes". It compares the files with those of the state, and is null if
// none changes.
func (m *blueprintModel) setOverview(before types.Map) {
	m.WhatChanges = types.StringNull()
	if lines := overview.OfFiles(values.Texts(before), values.Texts(m.Files)); len(lines) > 0 {
		m.WhatChanges = types.StringValue(strings.Join(lines, "\n") + "\n")
	}
}
