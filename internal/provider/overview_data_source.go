package provider

import (
	"context"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

var _ datasource.DataSourceWithConfigure = (*overviewDataSource)(nil)

// overviewDataSource is the data source component_overview.
type overviewDataSource struct {
	data *providerData
}

func newOverviewDataSource() datasource.DataSource { return &overviewDataSource{} }

// overviewModel is the data source in configuration and state.
type overviewModel struct {
	Cluster     types.String `tfsdk:"cluster"`
	Namespace   types.String `tfsdk:"namespace"`
	GracePeriod types.String `tfsdk:"grace_period"`

	Ready      types.Bool        `tfsdk:"ready"`
	Health     types.String      `tfsdk:"health"`
	Message    types.String      `tfsdk:"message"`
	Components map[string]string `tfsdk:"components"`
}

// Metadata names the data source.
func (d *overviewDataSource) Metadata(
	_ context.Context, _ datasource.MetadataRequest, resp *datasource.MetadataResponse,
) {
	resp.TypeName = "component_overview"
}

// Schema describes the data source.
func (d *overviewDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "The health of all components in a namespace or cluster. They can belong to other Terraform states. " +
			"The data source reads all records with one request, and their live objects with one request for each kind and namespace.",
		Attributes: map[string]schema.Attribute{
			"cluster": clusterReference(),
			"namespace": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Namespace of the components. Default: all namespaces.",
				Validators:          []validator.String{validate.DNSLabel()},
			},
			"grace_period": gracePeriodAttribute(),

			"ready": schema.BoolAttribute{
				Computed:            true,
				MarkdownDescription: "Whether all components are ready. `false` if there is no component.",
			},
			"health": schema.StringAttribute{
				Computed:            true,
				MarkdownDescription: "The worst health of all components. Null if there is no component.",
			},
			"message": schema.StringAttribute{
				Computed: true,
				MarkdownDescription: "The component with the worst health, and the object that causes it. Empty if all components " +
					"are ready.",
			},
			"components": schema.MapAttribute{
				Computed:            true,
				ElementType:         types.StringType,
				MarkdownDescription: "The health of each component, by `namespace/name`: " + healthWords() + ". See " + healthLink + ".",
			},
		},
	}
}

// Configure stores the data of the provider.
func (d *overviewDataSource) Configure(
	_ context.Context, req datasource.ConfigureRequest, resp *datasource.ConfigureResponse,
) {
	d.data = providerDataOf(req.ProviderData, &resp.Diagnostics)
}

// Read determines the health of the components.
func (d *overviewDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var model overviewModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}

	e := engineForDataSource(ctx, d.data, model.Cluster.ValueString(), &resp.Diagnostics)
	if e == nil {
		return
	}
	reports, err := e.Overview(ctx, model.Namespace.ValueString(), parseGracePeriod(model.GracePeriod))
	if err != nil {
		addError(&resp.Diagnostics, err)
		return
	}

	model.setReports(reports)
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}

// setReports sets the attributes from reports. The most urgent report decides the health of all
// components.
func (m *overviewModel) setReports(reports []*health.Report) {
	m.Components = map[string]string{}
	for _, one := range reports {
		m.Components[one.Component] = string(one.Health)
	}

	worst := health.Worst(reports)
	if worst == nil {
		m.Ready = types.BoolValue(false)
		m.Message = types.StringValue("no component exists")
		return
	}

	m.Ready = types.BoolValue(worst.Health.Good())
	m.Health = types.StringValue(string(worst.Health))
	m.Message = types.StringValue("")
	if !worst.Health.Good() {
		m.Message = types.StringValue(worst.Component + " is " + string(worst.Health) + ": " + worst.Message)
	}
}

// healthLink leads to the meaning of each word for the health.
const healthLink = "[Health](../guides/restoring.md#health)"

// healthWords lists the words for the health of a component.
func healthWords() string {
	var words []string
	for _, word := range health.Words {
		words = append(words, string(word))
	}
	return wording.Codes(words)
}

// gracePeriodAttribute returns the attribute grace_period of data sources.
func gracePeriodAttribute() schema.StringAttribute {
	return schema.StringAttribute{
		Optional:   true,
		Validators: []validator.String{validate.PositiveDuration()},
		MarkdownDescription: "How long an object that was ready still counts as ready after it became unready, such as `5m`. Default: " +
			"not at all.",
	}
}

// parseGracePeriod returns the value of the attribute grace_period.
func parseGracePeriod(attribute types.String) time.Duration {
	grace, _ := time.ParseDuration(attribute.ValueString()) // validated; zero if it is not set
	return grace
}

// engineForDataSource returns the engine with which a data source reads a cluster. After an error, it
// returns nil.
func engineForDataSource(
	ctx context.Context, data *providerData, cluster string, diags *diag.Diagnostics,
) *engine.Engine {
	if !data.isClusterKnown(cluster) {
		data.addUnknownClusterError(diags, cluster, "The data source cannot be read")
		return nil
	}
	e, err := data.engineOf(ctx, cluster)
	if err != nil {
		addConfigErrors(diags, err)
		return nil
	}
	return e
}
