package provider

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// sourceCheck does for the dynamic attribute source what Terraform and the framework would do with [SourceKeys]. It
// also refuses unknown keys.
type sourceCheck struct{}

// Description describes a valid value.
func (sourceCheck) Description(context.Context) string { return "The value names one source." }

// MarkdownDescription describes a valid value.
func (c sourceCheck) MarkdownDescription(ctx context.Context) string { return c.Description(ctx) }

// ValidateDynamic implements [validator.Dynamic]. If a part is unknown, Terraform validates again once it knows it.
func (sourceCheck) ValidateDynamic(ctx context.Context, req validator.DynamicRequest, resp *validator.DynamicResponse) {
	typed, mismatches := values.Typed(req.Path, req.ConfigValue, sourceType())
	source, _ := typed.(types.Object)

	// These errors have no path, because Terraform would print the lines of source, with a misplaced secret.
	for _, mismatch := range mismatches {
		if mismatch.Want == nil {
			resp.Diagnostics.AddError("Unknown key "+mismatch.At.String(), adviceOnKey(mismatch.At, source))
		} else {
			resp.Diagnostics.AddError("Invalid "+mismatch.At.String(), "The value must be "+nameOfType(mismatch.Want)+".")
		}
	}

	// Beside a mismatch, the validators would only miss the key that the user has meant.
	if len(mismatches) == 0 && !source.IsNull() {
		runValidators(ctx, req.Path, SourceKeys(), source, &resp.Diagnostics)
	}
}

// adviceOnKey says what to write instead of an unknown key of a source.
func adviceOnKey(at path.Path, source types.Object) string {
	last, parent := at.Steps().LastStep()
	name := last.String()
	table := SourceKeys()
	for _, step := range parent[1:] {
		table, _ = table.Attributes[step.String()].(schema.SingleNestedAttribute)
	}

	keys := slices.Sorted(maps.Keys(table.Attributes))
	list := "The keys of " + at.ParentPath().String() + " are: " + strings.Join(keys, ", ") + "."
	places := placesOfKey(name, source)
	nearestKey := phrase.Nearest(name, keys)
	nearestArgument := phrase.Nearest(name, component.Arguments)

	switch {
	case len(places) > 0:
		return "Set " + name + " " + strings.Join(places, ", or ") + ". " + list
	case at.String() == "source.helm_chart.chart":
		return "Did you mean name? It is what helm_release calls chart. " + list
	case nearestKey != "":
		return "Did you mean " + nearestKey + "? " + list
	case nearestArgument != "":
		return "Did you mean " + nearestArgument + "? Set it beside source. " + list
	}
	return list
}

// placesOfKey says where a key would be valid, such as "in source.git" or "beside source". If the user has set a kind
// of source, it leaves out the others.
func placesOfKey(name string, source types.Object) (places []string) {
	kinds := SourceKeys().Attributes
	if kinds[name] != nil {
		places = append(places, "directly in source")
	}

	candidates := source.Attributes()
	maps.DeleteFunc(candidates, func(_ string, kind attr.Value) bool { return kind.IsNull() })
	if len(candidates) == 0 {
		candidates = source.Attributes()
	}
	for _, kind := range slices.Sorted(maps.Keys(candidates)) {
		places = append(places, placesBelow("source."+kind, kinds[kind], name)...)
	}

	if slices.Contains(component.Arguments, name) {
		places = append(places, "beside source")
	}
	return places
}

// placesBelow searches an attribute of [SourceKeys] and its children for a key.
func placesBelow(at string, attribute schema.Attribute, name string) (places []string) {
	table, _ := attribute.(schema.SingleNestedAttribute) // Other attributes have no keys.
	for _, key := range slices.Sorted(maps.Keys(table.Attributes)) {
		if key == name {
			places = append(places, "in "+at)
		}
		places = append(places, placesBelow(at+"."+key, table.Attributes[key], name)...)
	}
	return places
}

func nameOfType(kind attr.Type) string {
	switch {
	case kind.Equal(types.StringType):
		return "a string"
	case kind.Equal(types.BoolType):
		return "true or false"
	}
	return "an object"
}

// runValidators calls the validators of an attribute of [SourceKeys], and those of its children.
func runValidators(
	ctx context.Context, at path.Path, attribute schema.Attribute, value attr.Value, diags *diag.Diagnostics,
) {
	if attribute.IsRequired() && value.IsNull() {
		diags.AddAttributeError(at.ParentPath(), wording.InvalidTitle(at.ParentPath()), at.String()+" is required.")
	}

	switch a := attribute.(type) {
	case schema.StringAttribute:
		text, _ := value.(types.String)
		for _, v := range a.Validators {
			var resp validator.StringResponse
			v.ValidateString(ctx, validator.StringRequest{Path: at, ConfigValue: text}, &resp)
			diags.Append(resp.Diagnostics...)
		}
	case schema.MapAttribute:
		texts, _ := value.(types.Map)
		for _, v := range a.Validators {
			var resp validator.MapResponse
			v.ValidateMap(ctx, validator.MapRequest{Path: at, ConfigValue: texts}, &resp)
			diags.Append(resp.Diagnostics...)
		}
	case schema.SingleNestedAttribute:
		object, _ := value.(types.Object)
		for _, v := range a.Validators {
			var resp validator.ObjectResponse
			v.ValidateObject(ctx, validator.ObjectRequest{Path: at, ConfigValue: object}, &resp)
			diags.Append(resp.Diagnostics...)
		}
		children := object.Attributes() // A null or unknown object has none.
		for _, name := range slices.Sorted(maps.Keys(children)) {
			runValidators(ctx, at.AtName(name), a.Attributes[name], children[name], diags)
		}
	}
}
