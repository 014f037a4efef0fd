package provider

import (
	"fmt"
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

const fieldPathsText = " The keys are [patterns](../guides/updates.md#ignore-a-field) such as " +
	"`Deployment.apps/*/web`, and the values are JSON pointers."

// fieldAttributes returns the attributes that select single fields of objects.
func fieldAttributes() map[string]schema.Attribute {
	return map[string]schema.Attribute{
		"ignore_fields": fieldPathsAttribute("Fields that controllers or other tools change, such as a `caBundle` that a script "+
			"renews. The provider sets them when it creates an object or their list item. After that, "+
			"it neither compares nor changes them."+
			fieldPathsText, fieldPathsValidator(checkIgnoredField)),
		"sensitive_fields": fieldPathsAttribute("Fields to mask in `objects` and in all messages, like the data of a Secret. The plan shows "+
			"`(sensitive, v2)`, and the number grows when the value changes."+
			fieldPathsText, fieldPathsValidator(component.CheckFieldPath)),
	}
}

func fieldPathsAttribute(description string, check validator.Map) schema.Attribute {
	return schema.MapAttribute{
		Optional:            true,
		ElementType:         types.ListType{ElemType: types.StringType},
		MarkdownDescription: description,
		Validators:          []validator.Map{check},
	}
}

// fieldPathsValidator validates a map from patterns for object IDs to lists of JSON pointers. It calls check for
// each known pointer, and reports each problem at its key.
func fieldPathsValidator(check func(pattern, pointer string) error) validator.Map {
	const description = "The keys are patterns for IDs, and the values are lists of JSON pointers."
	return validate.Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		for _, pattern := range slices.Sorted(maps.Keys(value.Elements())) {
			for _, pointer := range pointersOf(value.Elements()[pattern]) {
				if err := check(pattern, pointer); err != nil {
					diags.AddAttributeError(at.AtMapKey(pattern), wording.InvalidTitle(at), wording.Sentence(err.Error()))
				}
			}
		}
	})
}

// checkIgnoredField checks an entry of ignore_fields. Unlike sensitive_fields, that must not select a field
// that identifies an object, such as /metadata/name.
func checkIgnoredField(pattern, pointer string) error {
	if err := component.CheckFieldPath(pattern, pointer); err != nil {
		return err
	}
	if component.IsIdentifying(pointer) {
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
	return values.StringsOr(elements, nil)
}

// readyWhenAttribute returns the attribute with conditions for objects that cannot be annotated.
func readyWhenAttribute() schema.Attribute {
	return schema.MapAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Conditions in [CEL](https://kubernetes.io/docs/reference/using-api/cel/) that say when objects are " +
			"ready, such as `object.status.phase == 'Running'`. The keys are patterns, as in `ignore_fields`. If several patterns " +
			"match, all conditions must be true. With `\"true\"`, the apply does not wait for the object. " + annotationWins,
		Validators: []validator.Map{validate.Conditions("IDs", component.CheckCondition)},
	}
}

func failedWhenAttribute() schema.Attribute {
	return schema.MapAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Conditions in CEL that say when objects have failed, such as `object.status.phase == 'Rejected'`. The " +
			"apply then stops waiting. The keys are patterns, as in `ready_when`. If several patterns match, one true condition is " +
			"enough. " + annotationWins,
		Validators: []validator.Map{validate.Conditions("IDs", component.CheckCondition)},
	}
}

// fieldPathsOf converts ignore_fields or sensitive_fields for the engine. It returns nil if there is no entry.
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
