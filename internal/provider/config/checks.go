package config

import (
	"slices"

	"github.com/hashicorp/terraform-plugin-framework-validators/setvalidator"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
)

func skipChecksOption() schema.Attribute {
	var names []string
	for _, check := range component.AllChecks() {
		names = append(names, string(check))
	}

	return schema.SetAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Checks to skip during a plan. These checks only produce warnings. `stored_objects`: objects that a " +
			"changed CRD makes invalid or prunes. `unused_values`: values that have no effect. `pod_start`: pods that will not " +
			"start. `estimate`: the expected changes of a component with unknown inputs. `gitops`: objects that Flux or Argo CD can " +
			"still delete. Default: all checks run.",
		Validators: []validator.Set{setvalidator.NoNullValues(), setvalidator.ValueStringsAre(validate.OneOf(names...))},
	}
}

// skippedChecks reads skip_checks. An entry that is known only at apply skips nothing. Unlike most unknown options,
// it does not keep the plan from using the cluster, because no planned value depends on a check.
func (m providerModel) skippedChecks() component.Checks {
	var skipped component.Checks
	for _, check := range component.AllChecks() {
		if slices.ContainsFunc(m.SkipChecks.Elements(), types.StringValue(string(check)).Equal) {
			skipped = append(skipped, check)
		}
	}
	return skipped
}
