package provider

import (
	"context"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
)

var _ datasource.DataSourceWithConfigure = (*statusDataSource)(nil)

// statusDataSource is the data source component_status.
type statusDataSource struct {
	data *providerData
}

func newStatusDataSource() datasource.DataSource { return &statusDataSource{} }

// statusModel is the data source in configuration and state.
type statusModel struct {
	Cluster     types.String `tfsdk:"cluster"`
	Namespace   types.String `tfsdk:"namespace"`
	Name        types.String `tfsdk:"name"`
	GracePeriod types.String `tfsdk:"grace_period"`

	ID       types.String `tfsdk:"id"`
	Exists   types.Bool   `tfsdk:"exists"`
	Health   types.String `tfsdk:"health"`
	Status   types.String `tfsdk:"status"`
	Reason   types.String `tfsdk:"reason"`
	Revision types.Int64  `tfsdk:"revision"`
	Updated  types.String `tfsdk:"updated"`
	Ready    types.Bool   `tfsdk:"ready"`
	Objects  types.Map    `tfsdk:"objects"`
	Unready  types.Map    `tfsdk:"unready"`
}

// objectStatusTypes returns the types of the attributes of an element of objects.
func objectStatusTypes() map[string]attr.Type {
	return map[string]attr.Type{"phase": types.StringType, "state": types.StringType, "message": types.StringType}
}

// Metadata names the data source.
func (d *statusDataSource) Metadata(
	_ context.Context, _ datasource.MetadataRequest, resp *datasource.MetadataResponse,
) {
	resp.TypeName = "component_status"
}

// Schema describes the data source.
func (d *statusDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	computed := func(text string) schema.StringAttribute {
		return schema.StringAttribute{Computed: true, MarkdownDescription: text}
	}
	cluster, namespace, name := componentReference()
	resp.Schema = schema.Schema{
		MarkdownDescription: "Reads the current state of a component and its objects. The component can belong to another Terraform " +
			"state. Use it in `check` blocks and conditions.",
		Attributes: map[string]schema.Attribute{
			"cluster":      cluster,
			"namespace":    namespace,
			"name":         name,
			"grace_period": gracePeriodAttribute(),

			"id": computed("Namespace and name of the component, as `namespace/name` or `cluster:namespace/name`."),
			"exists": schema.BoolAttribute{Computed: true,
				MarkdownDescription: "Whether the component exists. If it does not exist, `ready` is " +
					"`false`, and all other attributes are null."},
			"health": computed("State of the component in one word: " + healthWords() + ". See " + healthLink + "."),
			"status": computed("Result of the last apply, such as `Ready` or `Error`."),
			"reason": computed("Reason for the status, such as `ApplyFailed`."),
			"revision": schema.Int64Attribute{
				Computed:            true,
				MarkdownDescription: "Revision of the rendered objects, as in the resource.",
			},
			"updated": computed("Time of the last write to the component's record, in RFC 3339."),
			"ready": schema.BoolAttribute{
				Computed: true,
				MarkdownDescription: "Whether the last apply was successful and all objects are ready now. " +
					"Also `true` for a suspended component with objects that are ready.",
			},
			"objects": schema.MapNestedAttribute{
				Computed:            true,
				MarkdownDescription: "Objects of the component. The keys have the form `Kind.group/namespace/name`.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"phase": computed("Result of the last apply for this object, such as `Ready` or `ScheduledForApplication`. It is " +
						"`WaitedFor` with `terraform-provider-component/reconcile-policy: never`."),
					"state": computed("Current state: `Ready`, `InProgress`, `Failed`, `Terminating` or `Missing`. `Completed` means " +
						"that the object has done its work and no longer exists. `Unknown` means that the provider has no " +
						"permission to read an object that it only waits for."),
					"message": computed("Why the object is not ready."),
				}},
			},
			"unready": schema.MapAttribute{
				Computed:            true,
				ElementType:         types.StringType,
				MarkdownDescription: "Objects that are not ready, with their state and message. Objects within `grace_period` are left out.",
			},
		},
	}
}

// Configure stores the data of the provider.
func (d *statusDataSource) Configure(
	_ context.Context, req datasource.ConfigureRequest, resp *datasource.ConfigureResponse,
) {
	d.data = providerDataOf(req.ProviderData, &resp.Diagnostics)
}

// Read determines the status of the component.
func (d *statusDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var model statusModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}

	id := component.Identity{
		Cluster:   model.Cluster.ValueString(),
		Namespace: model.Namespace.ValueString(),
		Name:      model.Name.ValueString(),
	}
	e := engineForDataSource(ctx, d.data, id.Cluster, &resp.Diagnostics)
	if e == nil {
		return
	}
	report, err := e.Report(ctx, id, parseGracePeriod(model.GracePeriod))
	if err != nil {
		addError(&resp.Diagnostics, err)
		return
	}

	model.ID = types.StringValue(id.String())
	model.setReport(report)
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}

// setReport sets the attributes from a report. If the component does not exist, all but "exists" and "ready" are null.
func (m *statusModel) setReport(report *health.Report) {
	element := types.ObjectType{AttrTypes: objectStatusTypes()}
	m.Exists = types.BoolValue(report.Exists)
	m.Ready = types.BoolValue(false)
	m.Objects = types.MapNull(element)
	m.Unready = types.MapNull(types.StringType)
	if !report.Exists {
		return
	}

	m.Health = types.StringValue(string(report.Health))
	m.Status = types.StringValue(report.Status)
	m.Reason = types.StringValue(report.Reason)
	m.Revision = types.Int64Value(report.Revision)
	m.Updated = types.StringValue(report.Updated.UTC().Format(time.RFC3339))

	objects := map[string]attr.Value{}
	unready := map[string]attr.Value{}
	for _, about := range report.Objects {
		objects[about.Key] = types.ObjectValueMust(element.AttrTypes, map[string]attr.Value{
			"phase":   types.StringValue(about.Phase),
			"state":   types.StringValue(about.State),
			"message": types.StringValue(about.Message),
		})
		if !about.Health.Good() {
			unready[about.Key] = types.StringValue(about.State + ": " + about.Message)
		}
	}
	m.Objects = types.MapValueMust(element, objects)
	m.Unready = types.MapValueMust(types.StringType, unready)
	m.Ready = types.BoolValue(report.Health.Good())
}
