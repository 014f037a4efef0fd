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

// checkSource does for the dynamic attribute source what Terraform and the framework would do with [SourceKeys]. It
// also refuses unknown keys.
func checkSource(at path.Path, given types.Dynamic, diags *diag.Diagnostics) {
	ctx := context.Background()
	typed, mismatches := values.Typed(ctx, at, given, sourceType())
	// These errors have no path, because Terraform would print the lines of source, with a misplaced secret.
	for _, mismatch := range mismatches {
		if mismatch.Want == nil {
			diags.AddError("Unknown key "+mismatch.At.String(), adviceOnKey(mismatch.At))
		} else {
			diags.AddError("Invalid "+mismatch.At.String(), "The value must be "+nameOfType(mismatch.Want)+".")
		}
	}

	if len(mismatches) == 0 {
		runValidators(ctx, at, SourceKeys(), typed, diags)
	}
}

// adviceOnKey says what to write instead of an unknown key of source.
func adviceOnKey(at path.Path) string {
	last, parent := at.Steps().LastStep()
	name := last.String()
	keys := SourceKeys().Attributes
	for _, step := range parent[1:] {
		nested, _ := keys[step.String()].(schema.SingleNestedAttribute)
		keys = nested.Attributes
	}

	known := slices.Sorted(maps.Keys(keys))
	list := "The keys of " + at.ParentPath().String() + " are: " + strings.Join(known, ", ") + "."
	if slices.Contains(component.Arguments, name) {
		return "Set " + name + " beside source, not inside it. " + list
	}
	if nearest := phrase.Nearest(name, known); nearest != "" {
		return "Did you mean " + nearest + "? " + list
	}
	return list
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
