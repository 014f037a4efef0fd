package provider

import (
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// exportAttributes returns the attributes for values of live objects.
func exportAttributes() map[string]schema.Attribute {
	return map[string]schema.Attribute{
		"export": schema.MapNestedAttribute{
			Optional: true,
			MarkdownDescription: "Fields of live objects to use in other objects or resources, by a name of your choice. Objects of " +
				"later waves use `${name}`, and other resources `exports.name`. The apply waits until the fields exist, for at " +
				"most `ready_timeout`.",
			NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
				"object": schema.StringAttribute{
					Required:            true,
					MarkdownDescription: "Key of the object in `objects`, such as `Service/shop/db`. Secrets are not allowed.",
				},
				"field": schema.StringAttribute{
					Required:            true,
					MarkdownDescription: "JSON pointer to the field, such as `/spec/clusterIP`.",
				},
			}},
			Validators: []validator.Map{exportValidator()},
		},
		"exports": schema.MapAttribute{
			Computed:    true,
			ElementType: types.StringType,
			MarkdownDescription: "Values of the fields in `export`, as strings. A plan shows the values of the last refresh. If the apply " +
				"creates or recreates the object, or if the field does not exist yet, the value is known after apply.",
		},
	}
}

// exportValidator validates the attribute "export". It reports each problem at its key.
func exportValidator() validator.Map {
	const description = "The keys are names of variables, and the values are fields of objects."
	return validate.Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		exports := exportOf(value)
		for _, name := range slices.Sorted(maps.Keys(exports)) {
			if exports[name].Object == "" || exports[name].Field == "" {
				continue // An unknown text reads as empty, and cannot be checked yet.
			}
			if err := component.CheckExport(name, exports[name]); err != nil {
				diags.AddAttributeError(at.AtMapKey(name), "Invalid export", wording.Sentence(err.Error()))
			}
		}
	})
}

// exportOf converts the attribute "export" for the engine. An unknown object or field becomes an empty text.
// It returns nil if there are no exports.
func exportOf(value types.Map) map[string]component.Export {
	if len(value.Elements()) == 0 {
		return nil
	}

	exports := map[string]component.Export{}
	for name, element := range value.Elements() {
		fields, _ := element.(types.Object)
		text := func(field string) string {
			value, _ := fields.Attributes()[field].(types.String)
			return value.ValueString()
		}
		exports[name] = component.Export{Object: text("object"), Field: text("field")}
	}
	return exports
}

// exportsOf returns the attribute "exports", with the values that were read from live objects. An export whose
// value is missing or empty gets otherwise, which is unknown in a plan, and null in a state.
// The attribute is null if the component exports nothing.
func (m *componentModel) exportsOf(values map[string]string, otherwise types.String) types.Map {
	if m.Export.IsUnknown() {
		return types.MapUnknown(types.StringType) // Not even the names are known.
	}

	elements := map[string]attr.Value{}
	for name := range m.Export.Elements() {
		elements[name] = otherwise
	}
	// This loop can add names: the refresh after an import has the values before the state has "export".
	for name, value := range values {
		elements[name] = otherwise
		if value != "" {
			elements[name] = types.StringValue(value)
		}
	}

	if len(elements) == 0 {
		return types.MapNull(types.StringType)
	}
	return types.MapValueMust(types.StringType, elements)
}

// knownExports returns the exported values of a state, without the null ones, whose fields did not exist.
func (m *componentModel) knownExports() map[string]string {
	values := values.TextsIfAllKnown(m.Exports)
	maps.DeleteFunc(values, func(_, value string) bool { return value == "" })
	return values
}
