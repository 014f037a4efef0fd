package provider

import (
	"context"
	"regexp"
	"slices"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// estimateTimeout limits how long a plan waits for an estimate, which it can do without.
const estimateTimeout = time.Minute

// These match the names of unknown inputs.
var (
	// wholeValues matches "values" or an entry of its list, such as values[1]. Not even its keys are known then.
	wholeValues = regexp.MustCompile(`^values(\[\d+\])*$`)
	// publicValue matches a part of "values", such as values.image.tag, and the arguments set and set_list.
	publicValue = regexp.MustCompile(`^(values[.\[].*|set|set_list)$`)
	// secretValue matches the arguments with secret values, and the parts of values_wo.
	secretValue = regexp.MustCompile(`^(values_wo([.\[].*)?|sensitive_values|set_sensitive)$`)
)

// unknownWarnings says that the objects of a component are not known, because the inputs in unknown are not.
// If these are only single values, the warning contains an estimate: the changes of a rendering with placeholders
// in their place. A second warning may then name values without effect.
//
// reported has the values without effect that an earlier apply has already warned of. prior and state are nil for a
// create.
func (r *componentResource) unknownWarnings(
	ctx context.Context, c component.Component, unknown []string, reported plan.ReportedUnusedValues,
	prior *record.Prior, m componentModel, state *componentModel,
) []fault.Warning {
	warning := unknownWarning(c, unknown)
	if r.data.settings.SkipChecks.Has(component.CheckEstimate) || c.Suspend || !m.onlyValuesAreUnknown(unknown) {
		// The user has turned estimates off, or suspend = true prevents any change. Or no placeholder can stand in
		// for an input, such as the version of the chart.
		return []fault.Warning{warning}
	}
	if slices.ContainsFunc(unknown, wholeValues.MatchString) {
		warning.Lines = append(warning.Lines,
			" One unknown value makes a whole string unknown, such as the result of yamlencode. To see the expected changes, "+
				"pass it in an object:",
			`   values = [file("values.yaml"), { roleArn = aws_iam_role.app.arn }]`)
		return []fault.Warning{warning}
	}

	e := r.engineOrOffline(ctx, m)
	ctx, cancel := context.WithTimeout(ctx, estimateTimeout)
	defer cancel()
	if prior == nil {
		// A create has no former values from which a placeholder could take its type.
		state = &componentModel{}
	}

	// The type of a new unknown value is not known either. It is first tried as a text. If there is no estimate
	// then, for example because a template calculates with the value, it is tried as a number.
	for _, asNumber := range []bool{false, true} {
		guesses := guessesFor(c, m, *state, asNumber)
		guesses.Secret = slices.ContainsFunc(unknown, secretValue.MatchString)
		estimate := e.Estimate(ctx, c, prior, guesses)
		if estimate == nil {
			continue
		}
		warning.Lines = append(warning.Lines, estimateLines(estimate)...)

		if slices.ContainsFunc(guesses.Replaced, isMap) && !guesses.Secret {
			// A whole map is unknown, and its placeholder has the keys of the map in the state. The configuration may
			// no longer have those keys, so no warning may call them unused. If a secret input is unknown, the map may
			// just be sensitive_values. That does no harm, because the warning never names secret keys.
			break
		}
		// The estimate has two renderings with different placeholders, and the search needs only one. The argument true
		// says that the values change, because an unknown one may differ from that of the state.
		unused, _ := e.UnusedValues(ctx, &plan.Plan{Preview: estimate.Placeholders[0]}, true, reported)
		return append([]fault.Warning{warning}, unused...)
	}
	return []fault.Warning{warning}
}

func isMap(value any) bool {
	_, is := value.(map[string]any)
	return is
}

// engineOrOffline returns the engine of a component, or one without a cluster if that cannot be used yet.
func (r *componentResource) engineOrOffline(ctx context.Context, m componentModel) *engine.Engine {
	var problems diag.Diagnostics
	e := r.engineFor(ctx, m, &problems)
	if !problems.HasError() {
		return e
	}
	// The problems are dropped, because the caller can do without the cluster.
	return engine.Offline(r.data.options(m.Cluster.ValueString()))
}

// onlyValuesAreUnknown reports whether all unknown inputs are values for the chart, unlike its source, for example.
func (m componentModel) onlyValuesAreUnknown(unknown []string) bool {
	for _, name := range unknown {
		if !wholeValues.MatchString(name) && !publicValue.MatchString(name) && !secretValue.MatchString(name) {
			return false
		}
	}

	// In set, set_list and set_sensitive, only the "value" of an entry may be unknown. Otherwise it is not clear
	// where a placeholder belongs, or how Helm reads it.
	for _, entries := range []types.List{m.Set, m.SetList, m.SetSensitive} {
		if entries.IsUnknown() {
			return false
		}
		for _, element := range entries.Elements() {
			entry, _ := element.(types.Object)
			if entry.IsUnknown() || isUnknownIn(entry, "name") || isUnknownIn(entry, "type") {
				return false
			}
		}
	}
	return true
}

// isUnknownIn reports whether an object has an unknown attribute of that name. An entry of set_list has no "type".
func isUnknownIn(object types.Object, name string) bool {
	value := object.Attributes()[name]
	return value != nil && value.IsUnknown()
}

// estimateLines returns the part of the warning that shows an estimate.
func estimateLines(estimate *preview.Estimate) []string {
	changes, complete := estimate.Lines()
	lines := []string{"", " This is an estimate, rendered with placeholders for the unknown values. The apply can differ."}

	// The last two cases say how the changes are printed, so they only apply if there are any.
	switch {
	case len(changes) == 0:
		lines = append(lines, " It shows no change.")
	case estimate.OnlyNames:
		lines = append(lines, " It only names the objects, because their fields may derive from secrets.")
	default:
		lines = append(lines, " Fields that derive from these values are masked, and may stay the same.")
	}
	if !complete {
		lines = append(lines, " It leaves out objects whose names or existence depend on the unknown values.")
	}

	return append(lines, indentedParagraph(changes)...)
}

// indentedParagraph returns lines for a warning: an empty one, and then the changes with an indentation.
// It returns nothing if there are no changes.
func indentedParagraph(changes []string) (lines []string) {
	if len(changes) > 0 {
		lines = append(lines, "")
	}
	for _, line := range changes {
		if line != "" {
			line = "   " + line
		}
		lines = append(lines, line)
	}
	return lines
}
