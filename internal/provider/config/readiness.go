package config

import (
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// The values of readiness_rules.
const (
	rulesOfOperators = "operators"
	rulesOfKstatus   = "kstatus"
)

func readinessRulesOption() schema.Attribute {
	return schema.StringAttribute{
		Optional: true,
		MarkdownDescription: "How the provider decides whether a custom resource is ready. `operators` (default): by kstatus, the " +
			"conventions that operators share, and rules for common operators. `kstatus`: by kstatus alone. " +
			"See the guide \"Control order and readiness\".",
		Validators: []validator.String{validate.OneOf(rulesOfOperators, rulesOfKstatus)},
	}
}

// conditionsByKindOption returns the schema of the provider's ready_when or failed_when. meaning completes the phrase
// "when objects" in its description.
func conditionsByKindOption(name, meaning string) schema.Attribute {
	return schema.MapAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Conditions in CEL that say when objects " + meaning + ", for all components. The keys have the form " +
			"`Kind.group`. The kind can be `*`, and the group can be `*` or `*.suffix`. An annotation, or `" + name + "` of a component, " +
			"takes precedence.",
		Validators: []validator.Map{validate.Conditions("kinds", component.CheckKindCondition)},
	}
}

// readiness reads the options about the readiness of objects.
func (m providerModel) readiness() component.Readiness {
	return component.Readiness{
		ReadyWhen:   values.TextsIfAllKnown(m.ReadyWhen),
		FailedWhen:  values.TextsIfAllKnown(m.FailedWhen),
		KstatusOnly: m.ReadinessRules.ValueString() == rulesOfKstatus,
	}
}
