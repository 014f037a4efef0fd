package values

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// StringOr returns a text, or a default if the text is null or not known yet.
func StringOr(value types.String, otherwise string) string {
	if value.IsNull() || value.IsUnknown() {
		return otherwise
	}
	return value.ValueString()
}

// StringsOr returns the texts of a list, or a default if the list is null or not known yet. An
// empty list stays empty.
func StringsOr(list types.List, otherwise []string) []string {
	if list.IsNull() || list.IsUnknown() {
		return otherwise
	}

	texts := []string{}
	for _, element := range list.Elements() {
		if text, ok := element.(types.String); ok && !text.IsNull() && !text.IsUnknown() {
			texts = append(texts, text.ValueString())
		}
	}
	return texts
}

// Texts returns the texts of a known map.
func Texts(attribute types.Map) map[string]string {
	texts := make(map[string]string, len(attribute.Elements()))
	for name, element := range attribute.Elements() {
		if text, ok := element.(types.String); ok {
			texts[name] = text.ValueString()
		}
	}
	return texts
}

// TextsIfAllKnown returns the texts of an attribute, or nil if one of them is unknown.
func TextsIfAllKnown(attribute types.Map) map[string]string {
	if attribute.IsNull() || attribute.IsUnknown() {
		return nil
	}

	texts := make(map[string]string, len(attribute.Elements()))
	for key, value := range attribute.Elements() {
		text, ok := value.(types.String)
		if !ok || text.IsUnknown() {
			return nil
		}
		texts[key] = text.ValueString()
	}
	return texts
}

// KnownEntries returns those texts of an attribute that are known.
func KnownEntries(attribute types.Map) map[string]string {
	texts := map[string]string{}
	for key, value := range attribute.Elements() {
		if text, ok := value.(types.String); ok && !text.IsUnknown() {
			texts[key] = text.ValueString()
		}
	}
	return texts
}

// ObjectAs copies the attributes of an object into the fields of a struct, by their tfsdk tags. Each field must have
// the Terraform type of its attribute, which can be unknown. It returns nil if the object itself is null or unknown.
func ObjectAs[T any](object types.Object) *T {
	if object.IsNull() || object.IsUnknown() {
		return nil
	}

	var model T
	fields := reflect.ValueOf(&model).Elem()
	children := object.Attributes()
	for i := range fields.NumField() {
		name := fields.Type().Field(i).Tag.Get("tfsdk")
		fields.Field(i).Set(reflect.ValueOf(children[name]))
	}
	return &model
}

// UnknownNames returns the names of the values that are not completely known.
func UnknownNames(ctx context.Context, inputs map[string]attr.Value) []string {
	var unknown []string
	for _, name := range slices.Sorted(maps.Keys(inputs)) {
		// A map that no configuration has set has no type either, which its conversion needs.
		if inputs[name].IsNull() {
			continue
		}
		// Unlike IsUnknown, IsFullyKnown also finds an unknown element of a known collection.
		if value, err := inputs[name].ToTerraformValue(ctx); err != nil || !value.IsFullyKnown() {
			unknown = append(unknown, name)
		}
	}
	return unknown
}
