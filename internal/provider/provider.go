// Package provider connects Terraform with the engine. It defines the schemas, converts
// configuration and state, and reports errors as diagnostics.
package provider

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/action"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/ephemeral"
	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/replacements"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

var (
	_ provider.Provider                       = (*componentProvider)(nil)
	_ provider.ProviderWithValidateConfig     = (*componentProvider)(nil)
	_ provider.ProviderWithListResources      = (*componentProvider)(nil)
	_ provider.ProviderWithActions            = (*componentProvider)(nil)
	_ provider.ProviderWithEphemeralResources = (*componentProvider)(nil)
)

type componentProvider struct {
	version string
	ending  *Shutdown
	// secrets masks secret values in messages.
	secrets *redact.Redactor
}

func newProvider(version string, ending *Shutdown) *componentProvider {
	return &componentProvider{version: version, ending: ending, secrets: redact.New()}
}

// Metadata names the provider.
func (p *componentProvider) Metadata(_ context.Context, _ provider.MetadataRequest, resp *provider.MetadataResponse) {
	resp.TypeName = "component"
	resp.Version = p.version
}

// Schema describes the provider's options.
func (p *componentProvider) Schema(_ context.Context, _ provider.SchemaRequest, resp *provider.SchemaResponse) {
	resp.Schema = providerSchema()
}

// ValidateConfig reports invalid options of the configuration. Problems of environment variables
// and files are reported when the cluster is needed.
func (p *componentProvider) ValidateConfig(ctx context.Context, req provider.ValidateConfigRequest, resp *provider.ValidateConfigResponse) {
	var model providerModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}
	checkClusters(ctx, model, &resp.Diagnostics)
	have := model.settings(ctx, os.Getenv)
	if len(have.Unknown) > 0 {
		return
	}
	addOptionErrors(&resp.Diagnostics, kubernetesBlock{model.Kubernetes}, errors.Join(have.ConfigError, have.Cluster.Check()))
}

// Configure reads the settings. It does not connect to a cluster, and accepts unknown options.
// Resources decide what they can do without them.
func (p *componentProvider) Configure(ctx context.Context, req provider.ConfigureRequest, resp *provider.ConfigureResponse) {
	var model providerModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}
	have := model.settings(ctx, os.Getenv)
	have.Version = p.version
	if req.ClientCapabilities.DeferralAllowed && !have.isKnown() {
		// Terraform plans all resources of this provider in a later round.
		resp.Deferred = &provider.Deferred{Reason: provider.DeferredReasonProviderConfigUnknown}
	}
	shared := &providerData{settings: have, replacements: replacements.NewTracker(), shutdown: p.ending, hints: hint.Open(cacheDir("hints")), sources: newSourceCache(), secrets: p.secrets}
	// If everything is destroyed, no object can move to another component.
	if shared.destroying = hint.IsDestroying(); !shared.destroying {
		shared.moves = moves.New()
		shared.moves.Journal = shared.hints.Journal()
	}
	p.ending.OnExit(func(context.Context) { shared.hints.Close() })
	shared.secrets.Add(have.secrets())
	resp.ResourceData = shared
	resp.DataSourceData = shared
	resp.ListResourceData = shared
	resp.ActionData = shared
	resp.EphemeralResourceData = shared
}

// Resources lists the resource types.
func (p *componentProvider) Resources(context.Context) []func() resource.Resource {
	return []func() resource.Resource{newComponentResource, newBlueprintResource}
}

// ListResources lists the resource types for terraform query.
func (p *componentProvider) ListResources(context.Context) []func() list.ListResource {
	return []func() list.ListResource{newComponentList, newBlueprintList}
}

// DataSources lists the data sources.
func (p *componentProvider) DataSources(context.Context) []func() datasource.DataSource {
	return []func() datasource.DataSource{newRenderDataSource, newStatusDataSource, newOverviewDataSource}
}

// Actions lists the actions.
func (p *componentProvider) Actions(context.Context) []func() action.Action {
	return []func() action.Action{newWaitAction, newTestAction, newRestartAction}
}

// EphemeralResources lists the ephemeral resources.
func (p *componentProvider) EphemeralResources(context.Context) []func() ephemeral.EphemeralResource {
	return []func() ephemeral.EphemeralResource{newSecretResource}
}

// Functions lists the functions.
func (p *componentProvider) Functions(context.Context) []func() function.Function {
	return []func() function.Function{newMergeFunction, newDiagramFunction}
}

// addOptionErrors reports the problems of options that are set in the configuration, each at its
// attribute.
func addOptionErrors(diags *diag.Diagnostics, block kubernetesBlock, err error) {
	for _, problem := range object.Problems(err) {
		var option *cluster.OptionError
		if !errors.As(problem, &option) {
			continue
		}
		if at := slices.IndexFunc(option.Options, block.isSet); at >= 0 {
			diags.AddAttributeError(optionPath(path.Root("kubernetes"), option.Options[at]), invalidConnection, sentence(option.Text))
		}
	}
}

// optionPath returns the path of an option, such as "exec.command", in a block.
func optionPath(at path.Path, name string) path.Path {
	for _, step := range strings.Split(name, ".") {
		at = at.AtName(step)
	}
	return at
}
