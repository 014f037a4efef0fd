// Package validate contains the validators of attributes. [Text], [Object], [Map] and [Dynamic] make
// one from a function. All of them accept null and unknown values.
package validate

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// Check reports the problems of a value. Its children can still be unknown.
type Check[T attr.Value] func(at path.Path, value T, diags *diag.Diagnostics)

// Text returns a validator that reports the error of check for a known text.
func Text(description string, check func(text string) error) validator.String {
	report := func(at path.Path, value types.String, diags *diag.Diagnostics) {
		if err := check(value.ValueString()); err != nil {
			diags.AddAttributeError(at, wording.InvalidTitle(at), wording.Sentence(err.Error()))
		}
	}
	return textRule{rule[types.String]{description, report}}
}

// Object returns a validator that calls check for a known object.
func Object(description string, check Check[types.Object]) validator.Object {
	return objectRule{rule[types.Object]{description, check}}
}

// Map returns a validator that calls check for a known map.
func Map(description string, check Check[types.Map]) validator.Map {
	return mapRule{rule[types.Map]{description, check}}
}

// Dynamic returns a validator that calls check for a known value of any type.
func Dynamic(description string, check Check[types.Dynamic]) validator.Dynamic {
	return dynamicRule{rule[types.Dynamic]{description, check}}
}

// rule is what validators of all kinds have in common.
type rule[T attr.Value] struct {
	description string
	check       Check[T]
}

// Description describes a valid value.
func (r rule[T]) Description(context.Context) string { return r.description }

// MarkdownDescription describes a valid value.
func (r rule[T]) MarkdownDescription(context.Context) string { return r.description }

// checkIfKnown runs the check, unless the attribute is not set or not known yet. Terraform validates again when it
// knows the value.
func (r rule[T]) checkIfKnown(at path.Path, value T, diags *diag.Diagnostics) {
	if !value.IsNull() && !value.IsUnknown() {
		r.check(at, value, diags)
	}
}

type textRule struct{ rule[types.String] }

// ValidateString implements [validator.String].
func (r textRule) ValidateString(_ context.Context, req validator.StringRequest, resp *validator.StringResponse) {
	r.checkIfKnown(req.Path, req.ConfigValue, &resp.Diagnostics)
}

type objectRule struct{ rule[types.Object] }

// ValidateObject implements [validator.Object].
func (r objectRule) ValidateObject(_ context.Context, req validator.ObjectRequest, resp *validator.ObjectResponse) {
	r.checkIfKnown(req.Path, req.ConfigValue, &resp.Diagnostics)
}

type mapRule struct{ rule[types.Map] }

// ValidateMap implements [validator.Map].
func (r mapRule) ValidateMap(_ context.Context, req validator.MapRequest, resp *validator.MapResponse) {
	r.checkIfKnown(req.Path, req.ConfigValue, &resp.Diagnostics)
}

type dynamicRule struct{ rule[types.Dynamic] }

// ValidateDynamic implements [validator.Dynamic].
func (r dynamicRule) ValidateDynamic(_ context.Context, req validator.DynamicRequest, resp *validator.DynamicResponse) {
	r.checkIfKnown(req.Path, req.ConfigValue, &resp.Diagnostics)
}
