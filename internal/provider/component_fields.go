package provider

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const fieldPathsText = " The keys are [patterns](../guides/shared-objects.md) such as `Deployment.apps/*/web`, and the values are JSON pointers."

// fieldAttributes returns the attributes that select single fields of objects.
func fieldAttributes() map[string]schema.Attribute {
	return map[string]schema.Attribute{
		"ignore_fields": fieldPathsAttribute("Fields that others change, such as `/spec/replicas` with an autoscaler. The provider sets them when it "+
			"creates an object. After that, it neither compares nor changes them."+fieldPathsText, fieldPaths{leavesIdentity: true}),
		"sensitive_fields": fieldPathsAttribute("Fields to mask in `objects` and in all messages, like the data of a Secret. The plan shows "+
			"`(sensitive, v2)`, and the number grows when the value changes."+
			fieldPathsText, fieldPaths{}),
	}
}

func fieldPathsAttribute(description string, check fieldPaths) schema.Attribute {
	return schema.MapAttribute{
		Optional:            true,
		ElementType:         types.ListType{ElemType: types.StringType},
		MarkdownDescription: description,
		Validators:          []validator.Map{check},
	}
}

// fieldPaths accepts a map from patterns for IDs to lists of JSON pointers.
type fieldPaths struct {
	// leavesIdentity rejects fields that identify an object.
	leavesIdentity bool
}

// Description describes a valid value.
func (fieldPaths) Description(context.Context) string {
	return "The keys are patterns for IDs, and the values are lists of JSON pointers."
}

// MarkdownDescription describes a valid value.
func (f fieldPaths) MarkdownDescription(ctx context.Context) string { return f.Description(ctx) }

// ValidateMap reports each problem at its key.
func (f fieldPaths) ValidateMap(_ context.Context, req validator.MapRequest, resp *validator.MapResponse) {
	for _, pattern := range slices.Sorted(maps.Keys(req.ConfigValue.Elements())) {
		for _, pointer := range pointersOf(req.ConfigValue.Elements()[pattern]) {
			if err := f.check(pattern, pointer); err != nil {
				resp.Diagnostics.AddAttributeError(req.Path.AtMapKey(pattern), attributeTitle(req.Path), sentence(err.Error()))
			}
		}
	}
}

func (f fieldPaths) check(pattern, pointer string) error {
	if err := component.CheckFieldPath(pattern, pointer); err != nil {
		return err
	}
	if f.leavesIdentity && component.IsIdentifying(pointer) {
		return fmt.Errorf("%q contains the identity of an object, which cannot be ignored", pointer)
	}
	return nil
}

// pointersOf returns the known texts of a list.
func pointersOf(list attr.Value) []string {
	elements, ok := list.(types.List)
	if !ok {
		return nil
	}
	return stringsOr(elements, nil)
}

// readyWhenAttribute returns the attribute with conditions for objects that cannot be annotated.
func readyWhenAttribute() schema.Attribute {
	return schema.MapAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Conditions in [CEL](https://kubernetes.io/docs/reference/using-api/cel/) that say when objects are ready, such as " +
			"`object.status.phase == 'Running'`. Use them for objects that you cannot annotate. The keys are patterns, as in `ignore_fields`. If several " +
			"patterns match, all conditions must be true. With `\"true\"`, the apply does not wait for the object. " + annotationWins,
		Validators: []validator.Map{conditions{keys: "IDs", check: component.CheckCondition}},
	}
}

func failedWhenAttribute() schema.Attribute {
	return schema.MapAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Conditions in CEL that say when objects have failed, such as `object.status.phase == 'Rejected'`. The apply then stops " +
			"waiting. The keys are patterns, as in `ready_when`. If several patterns match, one true condition is enough. " + annotationWins,
		Validators: []validator.Map{conditions{keys: "IDs", check: component.CheckCondition}},
	}
}

// conditions accepts a map from patterns to CEL expressions.
type conditions struct {
	// keys says what the patterns stand for.
	keys  string
	check func(pattern, expression string) error
}

// Description describes a valid value.
func (c conditions) Description(context.Context) string {
	return "The keys are patterns for " + c.keys + ", and the values are CEL expressions."
}

// MarkdownDescription describes a valid value.
func (c conditions) MarkdownDescription(ctx context.Context) string { return c.Description(ctx) }

// ValidateMap reports each problem at its key.
func (c conditions) ValidateMap(_ context.Context, req validator.MapRequest, resp *validator.MapResponse) {
	elements := req.ConfigValue.Elements()
	for _, pattern := range slices.Sorted(maps.Keys(elements)) {
		expression, ok := elements[pattern].(types.String)
		if !ok || expression.IsUnknown() {
			continue
		}
		if err := c.check(pattern, expression.ValueString()); err != nil {
			resp.Diagnostics.AddAttributeError(req.Path.AtMapKey(pattern), "Invalid condition", sentence(err.Error()))
		}
	}
}

// fieldPathsOf reads an attribute that selects fields.
func fieldPathsOf(value types.Map) component.FieldPaths {
	if len(value.Elements()) == 0 {
		return nil
	}
	paths := component.FieldPaths{}
	for pattern, list := range value.Elements() {
		paths[pattern] = pointersOf(list)
	}
	return paths
}
