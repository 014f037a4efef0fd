package provider

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// unknownInputs returns the names of unknown arguments that can change the rendered objects. It
// leaves out the [component.PartlyUnknownArguments], whose parts [componentModel.component] names itself.
func (m componentModel) unknownInputs(ctx context.Context) []string {
	mayBeUnknown := slices.Concat(component.PartlyUnknownArguments, component.HandlingArguments)
	return values.UnknownNames(ctx, m.argumentsExcept(mayBeUnknown))
}

// unknownSettings returns the names of unknown attributes that decide how the objects are applied.
func (m componentModel) unknownSettings(ctx context.Context) []string {
	settings := attributesOf(reflect.ValueOf(m))
	maps.DeleteFunc(settings, func(name string, _ attr.Value) bool {
		return !slices.Contains(component.HandlingArguments, name)
	})
	return values.UnknownNames(ctx, settings)
}

// argumentsExcept returns the attributes and blocks that a user can set, except for those in names.
func (m componentModel) argumentsExcept(names []string) map[string]attr.Value {
	attributes := attributesOf(reflect.ValueOf(m))
	maps.DeleteFunc(attributes, func(name string, _ attr.Value) bool {
		return slices.Contains(names, name) || !slices.Contains(component.Arguments, name)
	})
	return attributes
}
