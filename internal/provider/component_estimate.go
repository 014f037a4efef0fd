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
	// wholeValues are a text or an object of which not even the keys are known.
	wholeValues = regexp.MustCompile(`^values(\[\d+\])*$`)
	publicValue = regexp.MustCompile(`^(values[.\[].*|set|set_list)$`)
	secretValue = regexp.MustCompile(`^(values_wo([.\[].*)?|sensitive_values|set_sensitive)$`)
)

// unknownWarnings says that the objects of a component are not known. If only single values are unknown,
// the warning contains an estimate. reported is the result of [reportedUnusedValues], and state is nil for a create.
func (r *componentResource) unknownWarnings(
	ctx context.Context, c component.Component, unknown []string, reported plan.ReportedUnusedValues, prior *record.Prior,
	m componentModel, state *componentModel,
) []fault.Warning {
	warning := unknownWarning(c, unknown)
	if r.data.settings.SkipChecks.Has(component.CheckEstimate) || c.Suspend || !m.onlyValuesAreUnknown(unknown) {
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
		state = &componentModel{}
	}
	for _, asNumber := range []bool{false, true} {
		guesses := guessesFor(c, m, *state, asNumber)
		guesses.Secret = slices.ContainsFunc(unknown, secretValue.MatchString)
		estimate := e.Estimate(ctx, c, prior, guesses)
		if estimate == nil {
			continue
		}
		warning.Lines = append(warning.Lines, estimateLines(estimate)...)
		if slices.ContainsFunc(guesses.Replaced, isMap) && !guesses.Secret {
			// The guess has the former keys of that map, which the configuration may no longer have.
			break
		}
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
	return engine.Offline(r.data.options(m.Cluster.ValueString()))
}

// onlyValuesAreUnknown reports whether all unknown inputs are values. The names of assignments must be known.
func (m componentModel) onlyValuesAreUnknown(unknown []string) bool {
	for _, name := range unknown {
		if !wholeValues.MatchString(name) && !publicValue.MatchString(name) && !secretValue.MatchString(name) {
			return false
		}
	}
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

func isUnknownIn(object types.Object, name string) bool {
	value := object.Attributes()[name]
	return value != nil && value.IsUnknown()
}

// estimateLines returns the part of the warning that shows an estimate.
func estimateLines(estimate *preview.Estimate) []string {
	changes, complete := estimate.Lines()
	lines := []string{"", " This is an estimate, rendered with placeholders for the unknown values. The apply can differ."}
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
	return append(lines, estimatedChanges(changes)...)
}

// estimatedChanges sets the changes of an estimate apart from the text before them.
func estimatedChanges(changes []string) (lines []string) {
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
