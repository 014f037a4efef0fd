package config

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// MainOptions is the prefix of the options of the main cluster.
const MainOptions = "kubernetes."

// kubeconfigKey is the default key of the kubeconfig in a Secret.
const kubeconfigKey = "kubeconfig"

// kubeconfigSecretModel is the block kube_config_secret.
type kubeconfigSecretModel struct {
	Namespace types.String `tfsdk:"namespace"`
	Name      types.String `tfsdk:"name"`
	Key       types.String `tfsdk:"key"`
}

// clustersSchema returns the schema of the "cluster" blocks, which define clusters besides the main one. Environment
// variables only apply to the main cluster, so the descriptions name none.
func clustersSchema() schema.ListNestedBlock {
	attributes := connectionAttributes(func(string) string { return "" })
	attributes["name"] = schema.StringAttribute{
		Required:            true,
		MarkdownDescription: "Name of the cluster, for the `cluster` argument of components (`cluster = \"eu\"`). It is part of their IDs.",
		Validators:          []validator.String{validate.ClusterName()},
	}
	attributes["cluster_id"] = schema.StringAttribute{
		Optional:            true,
		MarkdownDescription: "Identity of this cluster, like `cluster_id` of the provider for the main cluster.",
		Validators:          []validator.String{clusterIDValidator()},
	}

	return schema.ListNestedBlock{
		MarkdownDescription: "Additional cluster, with the options of `kubernetes`. Components and blueprints select it with `cluster`, " +
			"so you can use `for_each` over clusters with one provider. Environment variables do not apply to this block.",
		NestedObject: schema.NestedBlockObject{
			Attributes: attributes,
			Blocks: map[string]schema.Block{
				"exec":               execSchema(),
				"eks":                eksSchema(),
				"kube_config_secret": kubeconfigSecretSchema(),
			},
		},
	}
}

// kubeconfigSecretSchema has no required attributes, because Terraform would require them even without the block.
// [clusterBlock.checkSecret] checks them instead.
func kubeconfigSecretSchema() schema.SingleNestedBlock {
	return schema.SingleNestedBlock{
		MarkdownDescription: "Secret in the main cluster with a kubeconfig. For a Secret of Cluster API, set `key` to `value`. " +
			"The kubeconfig cannot run programs or refer to files. You cannot combine this block with other options of the connection.",
		Attributes: map[string]schema.Attribute{
			"namespace": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Namespace of the Secret. It is required.",
				Validators:          []validator.String{validate.DNSLabel()},
			},
			"name": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Name of the Secret. It is required.",
				Validators:          []validator.String{validate.DNSSubdomain(253)},
			},
			"key": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Key of the entry with the kubeconfig. Default: " + wording.Code(kubeconfigKey) + ".",
				Validators:          []validator.String{stringvalidator.LengthAtLeast(1)},
			},
		},
	}
}

// clusterBlock is one "cluster" block. It has the options of the "kubernetes" block, and a few more.
type clusterBlock struct{ kubernetesBlock }

// clusters returns the "cluster" blocks. There are none while their list is unknown, as with a dynamic block.
func (m providerModel) clusters() []clusterBlock {
	var blocks []clusterBlock
	for _, element := range m.Clusters.Elements() {
		if block, ok := element.(types.Object); ok {
			blocks = append(blocks, clusterBlock{kubernetesBlock{block}})
		}
	}
	return blocks
}

// clusterSettings reads the "cluster" blocks, by name. It returns nil if there are none.
func (m providerModel) clusterSettings(ctx context.Context) map[string]Cluster {
	var all map[string]Cluster
	for _, block := range m.clusters() {
		if all == nil {
			all = map[string]Cluster{}
		}
		all[block.name()] = block.settings(ctx)
	}
	return all
}

func (b clusterBlock) name() string {
	name, _ := b.option("name").(types.String)
	return name.ValueString()
}

// settings reads the connection from the block. It returns problems in ConfigError, so that only operations that need
// this cluster fail.
func (b clusterBlock) settings(ctx context.Context) Cluster {
	settings := Cluster{Unknown: values.UnknownNames(ctx, b.optionsByName())}
	if len(settings.Unknown) > 0 {
		// For example, this run creates the cluster, so its host is known only at apply.
		return settings
	}

	id, _ := b.option("cluster_id").(types.String)
	settings.ID = id.ValueString()
	// Environment variables only apply to the main cluster, so this one gets an empty environment.
	settings.Config, settings.ConfigError = b.config(func(string) string { return "" })
	settings.Config.Name = b.name()

	secret, _ := b.option("kube_config_secret").(types.Object)
	if secret.IsNull() {
		// Without a Secret, the block itself must say how to connect. If it has another problem, that one is
		// reported.
		if settings.ConfigError == nil && settings.Config.IsEmpty() {
			settings.ConfigError = &connect.OptionError{
				Options: []string{"name"},
				Text: fmt.Sprintf("the cluster %q has no connection: "+
					"set config_path, config_paths, config_raw, in_cluster, host or a kube_config_secret block", b.name()),
			}
		}
		return settings
	}

	// The kubeconfig is in a Secret of the main cluster, which the engine reads later.
	model := values.ObjectAs[kubeconfigSecretModel](secret)
	settings.Secret = &component.Reference{
		Kind:      "Secret",
		Namespace: model.Namespace.ValueString(),
		Name:      model.Name.ValueString(),
		Key:       values.StringOr(model.Key, kubeconfigKey),
	}
	settings.ConfigError = errors.Join(settings.ConfigError, b.checkSecret(settings))
	return settings
}

// optionsByName returns the options by their names in messages.
func (b clusterBlock) optionsByName() map[string]attr.Value {
	options := map[string]attr.Value{}
	for option, value := range b.Attributes() {
		options[fmt.Sprintf("cluster[%q].%s", b.name(), option)] = value
	}
	return options
}

// checkSecret returns the problems of the block kube_config_secret.
func (b clusterBlock) checkSecret(settings Cluster) error {
	var errs []error
	if settings.Secret.Namespace == "" || settings.Secret.Name == "" {
		errs = append(errs, b.optionError("kube_config_secret", "kube_config_secret requires namespace and name"))
	}
	if !settings.Config.IsEmpty() {
		errs = append(errs, b.optionError("kube_config_secret",
			"kube_config_secret cannot be combined with other options of the connection: remove the others"))
	}
	return errors.Join(errs...)
}

// checkClusters reports the problems of the "cluster" blocks, each at its option.
func checkClusters(ctx context.Context, m providerModel, diags *diag.Diagnostics) {
	seen := map[string]bool{}
	for i, block := range m.clusters() {
		at := path.Root("cluster").AtListIndex(i)
		settings := block.settings(ctx)

		// The name is empty while it is unknown.
		name := block.name()
		if name != "" && seen[name] {
			diags.AddAttributeError(at.AtName("name"), "Several clusters have the same name",
				fmt.Sprintf("Another cluster block also has the name %q. Change one of the names.", name))
		} else {
			seen[name] = true
		}

		if len(settings.Unknown) > 0 {
			// The connection can only be checked when all of its options are known.
			continue
		}
		for _, problem := range object.Problems(errors.Join(settings.ConfigError, settings.Config.Check())) {
			var option *connect.OptionError
			if !errors.As(problem, &option) {
				// Only a problem of an option has a place in the configuration.
				continue
			}

			// Terraform shows the line of the first option that the block sets. If the problem is about missing
			// options, it shows the block's name.
			optionName := "name"
			if k := slices.IndexFunc(option.Options, block.isSet); k >= 0 {
				optionName = option.Options[k]
			}
			diags.AddAttributeError(optionPath(at, optionName), InvalidConnection, wording.Sentence(option.Text))
		}
	}
}
