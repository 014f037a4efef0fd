package provider

import (
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// regenerateAttribute returns the attribute that replaces generated values.
func regenerateAttribute() schema.Attribute {
	return schema.MapAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Replaces values that templates have generated, such as passwords and certificates. The keys are " +
			"patterns for the keys of `objects`, such as `Secret/*/web-tls`. `*` alone means all generated values. The value is " +
			"any string, such as a date. When you add or change it, the next apply generates new values for the matching objects.",
		Validators: []validator.Map{idPatternsValidator()},
	}
}

// idPatternsValidator validates a map whose keys are patterns for the IDs of objects. It reports each invalid
// pattern at its key.
func idPatternsValidator() validator.Map {
	const description = "The keys are patterns for IDs."
	return validate.Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		for _, pattern := range slices.Sorted(maps.Keys(value.Elements())) {
			if err := component.CheckIDPattern(pattern); err != nil {
				diags.AddAttributeError(at.AtMapKey(pattern), wording.InvalidTitle(at), wording.Sentence(err.Error()))
			}
		}
	})
}
