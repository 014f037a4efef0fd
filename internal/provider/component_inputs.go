package provider

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// isInput reports whether the component's record in the cluster stores an attribute or block, so that an import
// can restore it. These are the arguments that are neither sensitive nor write-only, so new ones need no entry here.
func isInput(name string, s schema.Schema) bool {
	// The import ID has the identity. set_sensitive is secret, although only its nested values are marked as
	// sensitive. Credentials, such as repository_username, stay out of the cluster as well.
	isIdentity := name == "name" || name == "namespace" || name == "cluster"
	if isIdentity || name == component.SetSensitiveInput || credentialAttributes[name] != nil {
		return false
	}

	attribute, ok := s.Attributes[name]
	if !ok {
		// All blocks are stored. A name that is no block either is not in this version of the schema.
		return s.Blocks[name] != nil
	}
	isArgument := attribute.IsRequired() || attribute.IsOptional()
	return isArgument && !attribute.IsSensitive() && !attribute.IsWriteOnly()
}

// inputsOf returns the attributes and blocks that the record stores, so that an import can restore them. It leaves out
// attributes that are not set or not known. The engine also drops files from the configuration if the plan masks
// anything, because they may contain the masked values.
func inputsOf(model any, s schema.Schema) map[string]any {
	inputs := map[string]any{}
	for name, value := range attributesOf(reflect.ValueOf(model)) {
		if !isInput(name, s) {
			continue
		}

		content, complete := values.Plain(value)
		if !complete {
			continue
		}
		if name != "values" {
			// "values" keeps its nulls, because there a null removes a chart's default.
			content = withoutNulls(content)
		}

		// An empty list of blocks is the same as no blocks. But an empty attribute, such as api_versions = [], is set.
		list, isList := content.([]any)
		hasNoBlocks := isList && len(list) == 0 && s.Blocks[name] != nil
		if content == nil || hasNoBlocks {
			continue
		}
		inputs[name] = content
	}
	return inputs
}

// attributesOf returns the fields of a model by the names of their attributes, including those of embedded structs.
func attributesOf(model reflect.Value) map[string]attr.Value {
	all := map[string]attr.Value{}
	for i := range model.NumField() {
		field := model.Type().Field(i)
		if field.Anonymous {
			maps.Copy(all, attributesOf(model.Field(i)))
			continue
		}
		if value, ok := reflect.TypeAssert[attr.Value](model.Field(i)); ok {
			all[field.Tag.Get("tfsdk")] = value
		}
	}
	return all
}

// withoutNulls removes the keys with a null value from all maps in a value, because such attributes are not set.
// It changes the value in place.
func withoutNulls(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			v[key] = withoutNulls(item)
			if item == nil {
				delete(v, key)
			}
		}
	case []any:
		for i, item := range v {
			v[i] = withoutNulls(item)
		}
	}
	return value
}

// attributeSetter is a state, or a resource in a list result.
type attributeSetter interface {
	SetAttribute(ctx context.Context, path path.Path, value any) diag.Diagnostics
}

// restoreInputs sets the arguments that [inputsOf] has stored in a record, in the state of an import.
func restoreInputs(
	ctx context.Context, s schema.Schema, state attributeSetter, inputs map[string]any, diags *diag.Diagnostics,
) {
	for _, name := range slices.Sorted(maps.Keys(inputs)) {
		if !isInput(name, s) {
			continue // For example, another version of the provider has stored an argument that this one lacks.
		}

		kind, problems := s.TypeAtPath(ctx, path.Root(name))
		diags.Append(problems...)
		if problems.HasError() {
			continue
		}

		value, err := decodeInput(ctx, kind, inputs[name])
		if err != nil {
			diags.AddAttributeWarning(path.Root(name), "An argument was not imported", fmt.Sprintf("This version of the provider cannot "+
				"read %s from the record in the cluster: %v. Set the argument in the configuration.", name, err))
			continue
		}
		diags.Append(state.SetAttribute(ctx, path.Root(name), value)...)
	}
}

// decodeInput converts a value from a record to the type of its attribute.
func decodeInput(ctx context.Context, kind attr.Type, content any) (attr.Value, error) {
	if kind.Equal(types.DynamicType) {
		// The schema has no type for an attribute such as "values", so the type follows from the content.
		value, err := values.Attribute(content)
		return types.DynamicValue(value), err
	}

	// Terraform's decoder for JSON builds a value of any other type. It skips keys that this schema lacks.
	text, err := json.Marshal(content)
	if err != nil {
		return nil, err
	}
	options := tftypes.ValueFromJSONOpts{IgnoreUndefinedAttributes: true}
	value, err := tftypes.ValueFromJSONWithOpts(text, kind.TerraformType(ctx), options)
	if err != nil {
		return nil, err
	}
	return kind.ValueFromTerraform(ctx, value)
}
