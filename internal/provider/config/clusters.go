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
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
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

// clustersSchema returns the blocks cluster. Environment variables only apply to the main cluster.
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
		Validators:          []validator.String{clusterIDText()},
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

// kubeconfigSecretSchema has no required attributes, for the same reason as [execSchema].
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

// clusterBlock is a block cluster.
type clusterBlock struct{ kubernetesBlock }

// clusters returns the blocks cluster.
func (m providerModel) clusters() []clusterBlock {
	var blocks []clusterBlock
	for _, element := range m.Clusters.Elements() {
		if block, ok := element.(types.Object); ok {
			blocks = append(blocks, clusterBlock{kubernetesBlock{block}})
		}
	}
	return blocks
}

// clusterSettings reads the blocks cluster. It returns nil if there are none.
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

// settings reads the block.
func (b clusterBlock) settings(ctx context.Context) Cluster {
	have := Cluster{Unknown: values.UnknownNames(ctx, b.optionsByName())}
	if len(have.Unknown) > 0 {
		return have
	}
	id, _ := b.option("cluster_id").(types.String)
	have.ID = id.ValueString()
	have.Config, have.ConfigError = b.config(func(string) string { return "" })
	have.Config.Name = b.name()
	secret, _ := b.option("kube_config_secret").(types.Object)
	if secret.IsNull() {
		if have.ConfigError == nil && have.Config.IsEmpty() {
			have.ConfigError = &cluster.OptionError{
				Options: []string{"name"},
				Text: fmt.Sprintf("the cluster %q has no connection: "+
					"set config_path, config_paths, config_raw, in_cluster, host or a kube_config_secret block", b.name()),
			}
		}
		return have
	}
	model := values.ObjectAs[kubeconfigSecretModel](secret)
	have.Secret = &component.Reference{
		Kind:      "Secret",
		Namespace: model.Namespace.ValueString(),
		Name:      model.Name.ValueString(),
		Key:       values.StringOr(model.Key, kubeconfigKey),
	}
	have.ConfigError = errors.Join(have.ConfigError, b.checkSecret(have))
	return have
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
func (b clusterBlock) checkSecret(have Cluster) error {
	var errs []error
	if have.Secret.Namespace == "" || have.Secret.Name == "" {
		errs = append(errs, b.problem("kube_config_secret", "kube_config_secret requires namespace and name"))
	}
	if !have.Config.IsEmpty() {
		errs = append(errs, b.problem("kube_config_secret",
			"kube_config_secret cannot be combined with other options of the connection: remove the others"))
	}
	return errors.Join(errs...)
}

// checkClusters reports the problems of the blocks cluster, each at its option.
func checkClusters(ctx context.Context, m providerModel, diags *diag.Diagnostics) {
	seen := map[string]bool{}
	for i, block := range m.clusters() {
		at := path.Root("cluster").AtListIndex(i)
		have := block.settings(ctx)
		name := block.name()
		if name != "" && seen[name] {
			diags.AddAttributeError(at.AtName("name"), "Several clusters have the same name",
				fmt.Sprintf("Another cluster block also has the name %q. Change one of the names.", name))
		} else {
			seen[name] = true
		}
		if len(have.Unknown) > 0 {
			continue
		}
		for _, problem := range object.Problems(errors.Join(have.ConfigError, have.Config.Check())) {
			var option *cluster.OptionError
			if !errors.As(problem, &option) {
				continue
			}
			optionName := "name"
			if k := slices.IndexFunc(option.Options, block.isSet); k >= 0 {
				optionName = option.Options[k]
			}
			diags.AddAttributeError(optionPath(at, optionName), InvalidConnection, wording.Sentence(option.Text))
		}
	}
}
