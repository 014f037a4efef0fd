package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/path"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

var (
	_ list.ListResource              = (*componentList)(nil)
	_ list.ListResourceWithConfigure = (*componentList)(nil)
)

// componentList lists components for terraform query (Terraform 1.14 and later).
type componentList struct {
	componentResource
}

func newComponentList() list.ListResource { return &componentList{} }

// ListResourceConfigSchema describes a list block.
func (l *componentList) ListResourceConfigSchema(
	_ context.Context, _ list.ListResourceSchemaRequest, resp *list.ListResourceSchemaResponse,
) {
	resp.Schema = listSchema("components")
}

// List finds components by the metadata of their records. It reads the components themselves only if
// Terraform asks for their attributes.
func (l *componentList) List(ctx context.Context, req list.ListRequest, stream *list.ListResultsStream) {
	listAll(ctx, req, stream, &l.connected, (*engine.Engine).Components, l.fill)
}

// fill adds the attributes of a component to a result, as an import does.
func (l *componentList) fill(ctx context.Context, e *engine.Engine, id component.Identity, result *list.ListResult) {
	refreshed, err := e.Refresh(ctx, id, record.Prior{})
	if err != nil {
		addError(&result.Diagnostics, err)
		return
	}

	chart := chartModelOf(refreshed.ChartInfo)
	attributes := map[string]any{
		"id":          id.String(),
		"cluster":     textOrNull(id.Cluster),
		"namespace":   id.Namespace,
		"name":        id.Name,
		"status":      refreshed.Status,
		"revision":    refreshed.Revision,
		"objects":     textsValue(refreshed.Objects),
		"changes":     textsValue(refreshed.Changes),
		"artifact":    artifactValue(refreshed.Artifact),
		"app_version": chart.AppVersion,
		"chart_notes": chart.ChartNotes,
	}
	for attribute, value := range attributes {
		result.Diagnostics.Append(result.Resource.SetAttribute(ctx, path.Root(attribute), value)...)
	}
	restoreInputs(ctx, componentSchema(), result.Resource, refreshed.Inputs, &result.Diagnostics)
}
