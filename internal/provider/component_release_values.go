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
// single ones among them, in place of the configured ones. So the state has placeholders, and
// private state has each value for as long as its placeholder exists.
const releaseValuesKey = "releaseValues"

// releaseValues are the values of a Helm release, by their placeholders.
type releaseValues map[string]any

// UnmarshalJSON keeps numbers exact.
func (r *releaseValues) UnmarshalJSON(text []byte) error {
	return jsonvalue.Decoder(text).Decode((*map[string]any)(r))
}

// hide returns a copy of a value with placeholders for its texts and numbers, and stores those in r. at is the
// path of the value, so image.tag becomes "(Helm value image.tag)".
//
// Booleans stay, and so do numbers that are too short to be secret. That matters because a placeholder is a text,
// which Terraform cannot put into a collection of numbers.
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
	// Every text is hidden below.
	default:
		// This is a number.
		if len(fmt.Sprint(value)) < shortestSecret {
			return value
		}
	}

	placeholder := redact.ReleaseValue + at + ")"
	r[placeholder] = value
	return placeholder
}

// reveal returns a value with the release's values in place of their placeholders. Unknown values stay, and so do
// placeholders that r lacks.
//
// A placeholder can stand for a number, so the elements of a collection may end up with different types. That is
// why maps become objects, and lists and sets become tuples.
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
	case interface{ Attributes() map[string]attr.Value }: // an object
		return r.revealObject(ctx, v.Attributes())
	case interface{ Elements() map[string]attr.Value }: // a map
		return r.revealObject(ctx, v.Elements())
	case interface{ Elements() []attr.Value }: // a list, a set or a tuple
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

// revealObject calls [releaseValues.reveal] for each item of an object or a map, and returns them as an object.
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

// hideReleaseValues replaces the entry "values" of release by placeholders, and writes the real values to private
// state. release has the arguments that a refresh has read from the Helm release, without the secret values. state is
// the attribute "values" before that refresh.
//
// An import gets a placeholder for each value, because Terraform can generate a configuration from it. A move gets one
// for all. Its configuration has YAML texts, so a plan would print each placeholder as a removed value.
func hideReleaseValues(
	ctx context.Context, release map[string]any, state types.Dynamic, private privateStore, diags *diag.Diagnostics,
) {
	found, isMap := release["values"].(map[string]any)
	if !isMap {
		return // Without the entry, the state keeps the moved values as they are.
	}

	hidden := releaseValues{}
	isMoved := readPrivate(ctx, private, releaseValuesKey, &hidden, diags)
	if isMoved {
		revealed, _ := hidden.reveal(ctx, state).(types.Dynamic)
		moved, _, err := values.Of(revealed)
		addError(diags, err)
		hidden = releaseValues{redact.AllReleaseValues: jsonvalue.Merge(moved, found)}
		release["values"] = redact.AllReleaseValues
	} else {
		release["values"] = hidden.hide("", found)
	}
	writePrivate(ctx, private, releaseValuesKey, hidden, diags)
}

// revealReleaseValues replaces the placeholders in the values of planned, because the engine needs the real values.
// planned is nil for a deletion, and state for a create. It returns a function that puts the placeholders back. Call it
// with the model that Terraform gets.
func revealReleaseValues(
	ctx context.Context, planned, state *componentModel, private privateReader, diags *diag.Diagnostics,
) func(*componentModel) {
	if planned == nil || !hasPlaceholder(planned.Values) {
		return func(*componentModel) {}
	}

	var hidden releaseValues
	if state != nil {
		// A create must not use these values. In a replacement, its plan has this private state, but its
		// apply does not.
		readPrivate(ctx, private, releaseValuesKey, &hidden, diags)
	}

	given := planned.Values
	planned.Values, _ = hidden.reveal(ctx, given).(types.Dynamic)
	if hasPlaceholder(planned.Values) {
		diags.AddAttributeError(path.Root("values"), "A placeholder in values has no value",
			"A placeholder only works in the resource that has imported the Helm release, and not inside a longer string. "+
				replacePlaceholders)
	}

	// If the user has not changed the values, the state gets the real ones, too. Otherwise, a comparison of the two
	// models would find a change.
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
		// The warning names no attribute. Terraform would print its lines, with the real values that the user has
		// already filled in.
		diags.AddWarning("The values contain placeholders of a Helm release",
			"The component deploys the values that they stand for, but it cannot be created again from this configuration. "+
				replacePlaceholders)
	}
}
