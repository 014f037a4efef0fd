package validate

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// OneChild accepts an object that sets exactly one of the attributes in among, or of all its attributes if among is
// empty. what is the noun for such an attribute in messages, and can be empty.
//
// It reports missing or additional attributes at the object itself, so that Terraform prints the whole object.
func OneChild(what string, among ...string) validator.Object {
	description := "Exactly one of the keys is set."
	if len(among) > 0 {
		description = "Exactly one of " + strings.Join(among, ", ") + " is set."
	}

	return Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		var choices, set []string
		hasUnknown := false
		for name, child := range value.Attributes() {
			if len(among) > 0 && !slices.Contains(among, name) {
				continue
			}
			choices = append(choices, name)
			switch {
			case child.IsUnknown():
				// At apply, it may be null or have a value. So it is neither one too many, nor is one missing.
				hasUnknown = true
			case !child.IsNull():
				set = append(set, name)
			}
		}
		slices.Sort(choices)
		slices.Sort(set)

		subject := at.String()
		if what != "" {
			subject = what + " in " + subject
		}
		rule := "Set exactly one of: " + strings.Join(choices, ", ") + ". Set now: "
		switch {
		case len(set) > 1:
			diags.AddAttributeError(at, "More than one "+subject, rule+strings.Join(set, ", ")+".")
		case len(set) == 0 && !hasUnknown:
			diags.AddAttributeError(at, "No "+subject, rule+"none.")
		}
	})
}

// Excludes accepts an object that sets none of some texts together with the text name.
func Excludes(name string, others ...string) validator.Object {
	description := name + " excludes " + strings.Join(others, " and ") + "."
	return Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		children := value.Attributes()
		if isSet(children[name]) && slices.ContainsFunc(others, func(other string) bool { return isSet(children[other]) }) {
			diags.AddAttributeError(at, wording.InvalidTitle(at), description)
		}
	})
}

// Conditions accepts a map from patterns to CEL expressions. keys says what the patterns stand for.
// It reports each problem at its key.
func Conditions(keys string, check func(pattern, expression string) error) validator.Map {
	description := "The keys are patterns for " + keys + ", and the values are CEL expressions."
	return Map(description, func(at path.Path, value types.Map, diags *diag.Diagnostics) {
		elements := value.Elements()
		for _, pattern := range slices.Sorted(maps.Keys(elements)) {
			expression, ok := elements[pattern].(types.String)
			if !ok || expression.IsUnknown() {
				// Terraform validates again when the expression is known.
				continue
			}
			if err := check(pattern, expression.ValueString()); err != nil {
				diags.AddAttributeError(at.AtMapKey(pattern), "Invalid condition", wording.Sentence(err.Error()))
			}
		}
	})
}

// Values accepts values that [values.Of] can convert.
func Values() validator.Dynamic {
	const description = "The value is an object, a YAML string, or a list of them."
	return Dynamic(description, func(at path.Path, value types.Dynamic, diags *diag.Diagnostics) {
		_, _, err := values.Of(value)
		for _, problem := range object.Problems(err) {
			diags.AddAttributeError(at, wording.InvalidTitle(at), wording.Sentence(problem.Error()))
		}
	})
}

// SensitiveValues accepts YAML and JSON that [values.ParseSensitive] can read. Messages do not quote it.
// A validator does not know helm_version, so the plan checks the later documents for Helm 4.
func SensitiveValues() validator.String {
	return Text("The string is a map in YAML or JSON.", func(text string) error {
		_, err := values.ParseSensitive(text, 3)
		return err
	})
}
