package provider

import (
	"context"
	"maps"
	"reflect"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// planRequest is a request to plan a component.
type planRequest struct {
	// state is nil for a create, and proposed is nil for a deletion.
	state, proposed *componentModel
	// writeOnly are the values that are neither in the plan nor in the state.
	writeOnly types.Dynamic
	// private is also a part of the response.
	private privateStore
}

// planResponse is a planned component.
type planResponse struct {
	// planned is nil for a deletion.
	planned *componentModel
	// requiresReplace are the attributes whose change replaces the component.
	requiresReplace []string
	// hasValues means that the component has values, so that its files are templates.
	hasValues bool
}

// writeOnlyValues returns values_wo, which is only in the configuration. A deletion has none.
func writeOnlyValues(ctx context.Context, config tfsdk.Config, diags *diag.Diagnostics) types.Dynamic {
	values := types.DynamicNull()
	if !config.Raw.IsNull() {
		diags.Append(config.GetAttribute(ctx, path.Root("values_wo"), &values)...)
	}
	return values
}

// equal reports whether two components have the same attributes. other is nil for the state of a create.
func (m *componentModel) equal(other *componentModel) bool {
	return other != nil &&
		maps.EqualFunc(attributesOf(reflect.ValueOf(*m)), attributesOf(reflect.ValueOf(*other)), attr.Value.Equal)
}
