package config

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// InvalidConnection is the title for problems of the options in the block kubernetes.
const InvalidConnection = "Invalid connection settings"

// Read returns the settings of a provider block. Environment variables fill in what it does not set.
func Read(ctx context.Context, block tfsdk.Config, getenv func(string) string) (*Settings, diag.Diagnostics) {
	var model providerModel
	diags := block.Get(ctx, &model)
	if diags.HasError() {
		return nil, diags
	}
	return model.settings(ctx, getenv), diags
}

// Validate reports the invalid options of a provider block, but no problems of the environment.
func Validate(ctx context.Context, block tfsdk.Config, getenv func(string) string) diag.Diagnostics {
	var model providerModel
	diags := block.Get(ctx, &model)
	if diags.HasError() {
		return diags
	}

	checkClusters(ctx, model, &diags)

	settings := model.settings(ctx, getenv)
	// The connection to the main cluster can only be checked when all options are known.
	if len(settings.Unknown) == 0 {
		problems := errors.Join(settings.ConfigError, settings.Cluster.Check())
		addOptionErrors(&diags, kubernetesBlock{model.Kubernetes}, problems)
	}
	return diags
}

// addOptionErrors reports the problems in err that concern an option which the block sets, each at that attribute. It
// leaves out the others, such as those of environment variables, which are reported when the cluster is first needed.
func addOptionErrors(diags *diag.Diagnostics, block kubernetesBlock, err error) {
	for _, problem := range object.Problems(err) {
		var option *connect.OptionError
		if !errors.As(problem, &option) {
			continue
		}
		if firstSet := slices.IndexFunc(option.Options, block.isSet); firstSet >= 0 {
			at := optionPath(path.Root("kubernetes"), option.Options[firstSet])
			diags.AddAttributeError(at, InvalidConnection, wording.Sentence(option.Text))
		}
	}
}

// optionPath returns the path of an option, such as "exec.command", in a block.
func optionPath(at path.Path, name string) path.Path {
	for step := range strings.SplitSeq(name, ".") {
		at = at.AtName(step)
	}
	return at
}
