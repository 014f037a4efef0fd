package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
)

var (
	_ list.ListResource              = (*blueprintList)(nil)
	_ list.ListResourceWithConfigure = (*blueprintList)(nil)
)

// blueprintList lists blueprints for terraform query (Terraform 1.14 and later).
type blueprintList struct {
	blueprintResource
}

func newBlueprintList() list.ListResource { return &blueprintList{} }

// ListResourceConfigSchema describes a list block.
func (l *blueprintList) ListResourceConfigSchema(
	_ context.Context, _ list.ListResourceSchemaRequest, resp *list.ListResourceSchemaResponse,
) {
	resp.Schema = listSchema("blueprints")
}

// List finds blueprints by the metadata of their records. It reads the blueprints themselves only if
// Terraform asks for their attributes.
func (l *blueprintList) List(ctx context.Context, req list.ListRequest, stream *list.ListResultsStream) {
	listAll(ctx, req, stream, &l.connected, (*engine.Engine).Blueprints, l.fill)
}

// fill adds the attributes of a blueprint to a result, as an import does.
func (l *blueprintList) fill(ctx context.Context, e *engine.Engine, id component.Identity, result *list.ListResult) {
	found, err := e.ReadBlueprint(ctx, id, blueprint.Private{})
	if err != nil || found.Gone {
		// A blueprint that was deleted since it was listed gets no attributes, and no error.
		addError(&result.Diagnostics, err)
		return
	}

	model := blueprintModel{
		Name:         types.StringValue(id.Name),
		Namespace:    types.StringValue(id.Namespace),
		Cluster:      textOrNull(id.Cluster),
		Directory:    types.StringNull(),
		Storage:      types.StringNull(),
		HistoryLimit: types.Int64Null(),
	}
	model.setID()
	model.setContent(found.Files, found.Digest)

	for attribute, value := range map[string]any{
		"id":        model.ID,
		"cluster":   model.Cluster,
		"namespace": model.Namespace,
		"name":      model.Name,
		"files":     model.Files,
		"digest":    model.Digest,
		"version":   model.Version,
	} {
		result.Diagnostics.Append(result.Resource.SetAttribute(ctx, path.Root(attribute), value)...)
	}
	restoreInputs(ctx, blueprintSchema(), result.Resource, found.Inputs, &result.Diagnostics)
}
