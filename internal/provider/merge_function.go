package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// mergeFunction is provider::component::merge_values.
type mergeFunction struct{}

func newMergeFunction() function.Function { return mergeFunction{} }

// Metadata names the function.
func (mergeFunction) Metadata(_ context.Context, _ function.MetadataRequest, resp *function.MetadataResponse) {
	resp.Name = "merge_values"
}

// Definition describes the function.
func (mergeFunction) Definition(_ context.Context, _ function.DefinitionRequest, resp *function.DefinitionResponse) {
	resp.Definition = function.Definition{
		Summary: "Merges values deeply",
		MarkdownDescription: "Merges values like Helm merges several `--values` files. Later values override earlier ones. Maps are " +
			"merged key by key, and all other values are replaced. Terraform's own `merge` replaces whole maps.",
		VariadicParameter: function.DynamicParameter{
			Name:                "values",
			MarkdownDescription: "Values to merge: objects, YAML strings such as `file(\"values.yaml\")`, or lists of them.",
		},
		Return: function.DynamicReturn{},
	}
}

// Run merges the arguments.
func (mergeFunction) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	var arguments []types.Dynamic
	resp.Error = req.Arguments.Get(ctx, &arguments)
	if resp.Error != nil {
		return
	}

	// The loop goes on after an error, so that the user hears of all invalid arguments at once.
	layers := make([]map[string]any, len(arguments))
	for i, argument := range arguments {
		values, _, err := values.Of(argument)
		if err != nil {
			argumentErr := function.NewArgumentFuncError(int64(i), wording.Sentence(err.Error()))
			resp.Error = function.ConcatFuncErrors(resp.Error, argumentErr)
		}
		layers[i] = values
	}
	if resp.Error != nil {
		return
	}

	all, err := values.Dynamic(inputs.MergeValues(layers...))
	if err != nil {
		resp.Error = function.NewFuncError(wording.Sentence(err.Error()))
		return
	}
	resp.Error = resp.Result.Set(ctx, all)
}
