package provider

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// Another version of Helm can render a chart differently, and so restart its pods. Without helm_version, a component
// therefore keeps the version that it began with. The record and private state have that version for each source,
// because it also decides how values are read. The attribute has it only for a chart.
const (
	// helmOfNewComponents is the version of a component without a predecessor.
	helmOfNewComponents = 4
	// helmOfEarlierComponents is the version of a component that has stored none.
	helmOfEarlierComponents = 3
)

// helmVersionAttribute returns helm_version as the data source has it. defaults says what applies without it.
func helmVersionAttribute(defaults string) schema.Int64Attribute {
	return schema.Int64Attribute{
		Optional:            true,
		MarkdownDescription: "Major version of Helm that renders the chart: `3` or `4`. " + defaults,
		Validators:          []validator.Int64{int64validator.OneOf(3, 4)},
	}
}

// keptHelmVersionAttribute returns helm_version as the resource has it.
func keptHelmVersionAttribute() schema.Int64Attribute {
	attribute := helmVersionAttribute("By default, a component keeps the version that it began with. " +
		"A new one gets `4`, and a takeover gets the version of its release.")
	attribute.Computed = true
	return attribute
}

// helmVersion returns the version of Helm that renders the component. 0 stands for Helm 3.
func (m *componentModel) helmVersion() int {
	return cmp.Or(int(m.HelmVersion.ValueInt64()), m.KeptHelmVersion)
}

// refreshHelmVersion follows the record. The attribute gets its version if the source has become a chart.
func (m *componentModel) refreshHelmVersion(refreshed *engine.Refreshed) {
	m.KeptHelmVersion = refreshed.Private.HelmVersion
	if ofChart := record.Inputs(refreshed.Inputs).HelmVersion(); ofChart != 0 && m.HelmVersion.IsNull() {
		m.HelmVersion = types.Int64Value(int64(ofChart))
	}
}

// keepHelmVersion gives the proposed model the configured helm_version, or else that of the state. The framework
// proposes an unknown one after any change of an argument.
func (req planRequest) keepHelmVersion(ctx context.Context, config tfsdk.Config, diags *diag.Diagnostics) {
	if req.proposed == nil {
		return
	}
	diags.Append(config.GetAttribute(ctx, path.Root(record.HelmVersionInput), &req.proposed.HelmVersion)...)
	if req.state == nil {
		return
	}

	if req.proposed.HelmVersion.IsNull() {
		req.proposed.HelmVersion = req.state.HelmVersion
	}
	req.state.KeptHelmVersion = readComponentPrivate(ctx, req.private, diags).HelmVersion
	req.proposed.KeptHelmVersion = req.state.KeptHelmVersion
}

// beginsComponent reports whether a request with this state, which may be nil, is for a component without a state of
// its own.
func beginsComponent(state *componentModel) bool { return state == nil || state.isMovedObject() }

// notedHelmVersions passes the version of a create from request to request, because none gets the private state of the
// former. The deletion of a replaced component notes it for the repeated plan, and that plan for the apply.
type notedHelmVersions struct {
	mu       sync.Mutex
	versions map[component.Identity]int
}

func (n *notedHelmVersions) note(id component.Identity, version int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.versions == nil {
		n.versions = map[component.Identity]int{}
	}
	n.versions[id] = version
}

// of returns the note about a component, or 0.
func (n *notedHelmVersions) of(id component.Identity) int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.versions[id]
}

// chooseHelmVersion gives the plan of a create its version, unless the configuration sets one.
func (c *providerData) chooseHelmVersion(
	ctx context.Context, e *engine.Engine, m, state *componentModel, replaced *record.Private,
) {
	if beginsComponent(state) && m.HelmVersion.IsNull() {
		m.KeptHelmVersion = c.helmVersionOfCreate(ctx, e, *m, replaced)
		c.helmVersions.note(m.identity(), m.KeptHelmVersion)
	}
}

// recallHelmVersion gives the models of an apply the version that their plan had. prior is nil for a create or a move.
// If that plan has left helm_version unknown, finish sets it once the objects are rendered.
func (c *providerData) recallHelmVersion(
	ctx context.Context, e *engine.Engine, req applyRequest, prior *record.Prior,
) (finish func(*plan.Plan)) {
	m := req.planned
	wasUnknown := m.HelmVersion.IsUnknown()
	if wasUnknown {
		m.HelmVersion = types.Int64Null() // It would count as a missing input.
	}

	if prior != nil {
		m.KeptHelmVersion = prior.Private.HelmVersion
		req.state.KeptHelmVersion = prior.Private.HelmVersion
	} else if m.HelmVersion.IsNull() {
		m.KeptHelmVersion = c.helmVersionOfCreate(ctx, e, *m, nil)
	}
	c.helmVersions.note(m.identity(), 0) // In a test, a later run can create the component again.

	return func(p *plan.Plan) {
		if wasUnknown && p.Preview.Desired.Rendered.Chart {
			m.HelmVersion = types.Int64Value(int64(m.KeptHelmVersion))
		}
	}
}

// helmVersionOfCreate returns the version of a component that has no state of its own yet. replaced is the private
// state of the instance that it replaces, if Terraform has passed that.
func (c *providerData) helmVersionOfCreate(
	ctx context.Context, e *engine.Engine, m componentModel, replaced *record.Private,
) int {
	if replaced != nil {
		return cmp.Or(replaced.HelmVersion, helmOfEarlierComponents)
	}
	if m.hasUnknownIdentity() {
		return helmOfNewComponents
	}

	// The note comes first, because the deletion of a replaced component has removed its record.
	if noted := c.helmVersions.of(m.identity()); noted != 0 {
		return noted
	}
	// The create may resume a failed or killed one, replace a tainted instance, or precede its deletion.
	if inputs, exists := e.RecordedInputs(ctx, m.identity()); exists {
		return cmp.Or(inputs.HelmVersion(), helmOfEarlierComponents)
	}
	return helmOfNewComponents
}

// passOnHelmVersion notes the version with which the approved plan has rendered the replacement of a deleted component.
// next is nil if no create follows the deletion.
func (c *providerData) passOnHelmVersion(
	ctx context.Context, next *component.Identity, private privateReader, diags *diag.Diagnostics,
) {
	var planned replacement
	if next != nil && readPrivate(ctx, private, replacementKey, &planned, diags) {
		c.helmVersions.note(*next, planned.HelmVersion)
	}
}

// planHelmVersion sets helm_version for a create whose configuration has none. p is nil if the plan cannot render.
func (m *componentModel) planHelmVersion(state *componentModel, p *plan.Plan) {
	if !beginsComponent(state) || !m.HelmVersion.IsNull() {
		return
	}

	rendered := p != nil && p.Preview.Desired.Rendered != nil
	switch {
	case rendered && !p.Preview.Desired.Rendered.Chart, !rendered && !m.mayBeChart():
		// The attribute stays null, so that Terraform does not print it.
	case rendered && m.KeptHelmVersion == helmOfNewComponents && !p.Preview.Baseline.IsOffline():
		m.HelmVersion = types.Int64Value(helmOfNewComponents)
	default:
		// The repeated plan may find a predecessor that this one cannot see. Or it may miss one, as it does if
		// create_before_destroy renames a component.
		m.HelmVersion = types.Int64Unknown()
	}
}

// mayBeChart reports whether the source can be a chart, as far as the configuration tells.
func (m componentModel) mayBeChart() bool {
	given := values.ObjectAs[sourceModel](m.typedSource())
	if given == nil || given.Files.IsNull() || given.Files.IsUnknown() {
		return true
	}
	names := slices.Collect(maps.Keys(given.Files.Elements()))
	return slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(name, "Chart.yaml") })
}
