package provider

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// releaseValuesKey contains the values of a Helm release in private state, by their placeholders.
//
// Terraform prints the state of an imported or moved resource, and Helm does not say which values are
// secret. But the state cannot omit them: with ignore_changes, Terraform passes the state's values, or
// single ones among them, in place of the configured ones. So the state has a placeholder for each
// value, and private state has the value for as long as the placeholder exists.
const releaseValuesKey = "releaseValues"

// releaseValues are the values of a Helm release, by their placeholders.
type releaseValues map[string]any

// UnmarshalJSON keeps numbers exact.
func (r *releaseValues) UnmarshalJSON(text []byte) error {
	return jsonvalue.Decoder(text).Decode((*map[string]any)(r))
}

// hide returns a value with placeholders for its texts and numbers, and keeps those. Numbers that are
// too short to be secret stay, like booleans. Terraform cannot put a text into a collection of numbers.
func (r releaseValues) hide(at string, value any) any {
	const shortestSecret = 4
	switch v := value.(type) {
	case nil, bool:
		return value
	case map[string]any:
		hidden := make(map[string]any, len(v))
		for key, item := range v {
			hidden[key] = r.hide(values.AtKey(at, key), item)
		}
		return hidden
	case []any:
		hidden := make([]any, len(v))
		for i, item := range v {
			hidden[i] = r.hide(at+"["+strconv.Itoa(i)+"]", item)
		}
		return hidden
	case string:
	default:
		if len(fmt.Sprint(value)) < shortestSecret {
			return value
		}
	}
	placeholder := redact.ReleaseValue + at + ")"
	r[placeholder] = value
	return placeholder
}

// reveal returns a value with the release's values in place of their placeholders. Unknown values stay.
func (r releaseValues) reveal(ctx context.Context, value attr.Value) attr.Value {
	if !hasPlaceholder(value) {
		return value
	}
	switch v := value.(type) {
	case types.Dynamic:
		return types.DynamicValue(r.reveal(ctx, v.UnderlyingValue()))
	case types.String:
		if hidden, known := r[v.ValueString()]; known {
			if revealed, err := values.Attribute(hidden); err == nil {
				return revealed
			}
		}
	case interface{ Attributes() map[string]attr.Value }:
		return r.revealObject(ctx, v.Attributes())
	case interface{ Elements() map[string]attr.Value }:
		return r.revealObject(ctx, v.Elements())
	case interface{ Elements() []attr.Value }:
		items := v.Elements()
		kinds := make([]attr.Type, len(items))
		for i, item := range items {
			items[i] = r.reveal(ctx, item)
			kinds[i] = items[i].Type(ctx)
		}
		return types.TupleValueMust(kinds, items)
	}
	return value
}

func (r releaseValues) revealObject(ctx context.Context, items map[string]attr.Value) attr.Value {
	kinds := make(map[string]attr.Type, len(items))
	for key, item := range items {
		items[key] = r.reveal(ctx, item)
		kinds[key] = items[key].Type(ctx)
	}
	return types.ObjectValueMust(kinds, items)
}

// hasPlaceholder reports whether a value contains the placeholder of a release's value.
func hasPlaceholder(value attr.Value) bool {
	content, _ := values.Plain(value)
	return jsonvalue.ContainsText(content, func(text string) bool { return strings.Contains(text, redact.ReleaseValue) })
}

// hideReleaseValues moves the values among the inputs of a Helm release into private state.
func hideReleaseValues(ctx context.Context, release map[string]any, private privateWriter, diags *diag.Diagnostics) {
	if values, some := release["values"]; some {
		hidden := releaseValues{}
		release["values"] = hidden.hide("", values)
		writePrivate(ctx, private, releaseValuesKey, hidden, diags)
	}
}

// addMovedValues completes the values among the inputs of a Helm release with those that a move has put into the state.
func addMovedValues(ctx context.Context, release map[string]any, state types.Dynamic, private privateReader, diags *diag.Diagnostics) {
	found, isMap := release["values"].(map[string]any)
	if !isMap {
		return
	}
	var hidden releaseValues
	hasMovedValues := readPrivate(ctx, private, releaseValuesKey, &hidden, diags)
	if !hasMovedValues {
		return
	}
	revealed, _ := hidden.reveal(ctx, state).(types.Dynamic)
	moved, _, err := values.Of(revealed)
	addError(diags, err)
	release["values"] = jsonvalue.Merge(moved, found)
}

// revealReleaseValues replaces the placeholders in a planned model, which may be nil, and in a state with
// the same values. It returns the function that puts them back into the planned model or a copy of it.
func revealReleaseValues(
	ctx context.Context, planned, state *componentModel, private privateReader, diags *diag.Diagnostics,
) func(*componentModel) {
	if planned == nil || !hasPlaceholder(planned.Values) {
		return func(*componentModel) {}
	}
	var hidden releaseValues
	if state != nil {
		// The create of a replacement has this private state in the plan, but not in the apply.
		readPrivate(ctx, private, releaseValuesKey, &hidden, diags)
	}
	given := planned.Values
	planned.Values, _ = hidden.reveal(ctx, given).(types.Dynamic)
	if hasPlaceholder(planned.Values) {
		diags.AddAttributeError(path.Root("values"), "A placeholder in values has no value",
			"A placeholder only works in the resource that has imported the Helm release, and not inside a longer string. "+
				replacePlaceholders)
	}
	if state != nil && state.Values.Equal(given) {
		state.Values = planned.Values
	}
	return func(m *componentModel) { m.Values = given }
}

// forgetReleaseValues removes the values of a release from private state once the state does not refer to them.
func forgetReleaseValues(ctx context.Context, state *componentModel, private privateWriter, diags *diag.Diagnostics) {
	if !hasPlaceholder(state.Values) {
		diags.Append(private.SetKey(ctx, releaseValuesKey, nil)...)
	}
}

const replacePlaceholders = `Replace each placeholder with its value. "helm get values" prints the values before the takeover, ` +
	`and "kubectl component values" afterwards.`

// warnOfPlaceholders warns if a configuration, which Terraform has generated, contains placeholders.
func warnOfPlaceholders(values types.Dynamic, diags *diag.Diagnostics) {
	if hasPlaceholder(values) {
		// With a path, Terraform would print the values that are filled in already.
		diags.AddWarning("The values contain placeholders of a Helm release",
			"The component deploys the values that they stand for, but it cannot be created again from this configuration. "+
				replacePlaceholders)
	}
}
