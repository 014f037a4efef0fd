package provider

import (
	"context"
	"os"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// warnOfIgnoredLocalValues warns about values_files = ["${path.module}/values.yaml"]. In a root module, that is
// ./values.yaml, which nearly every chart has. So no error tells the user that their own file is not read.
func warnOfIgnoredLocalValues(ctx context.Context, config tfsdk.Config, diags *diag.Diagnostics) {
	at := path.Root(component.ValuesFilesInput)
	var entries types.List
	diags.Append(config.GetAttribute(ctx, at, &entries)...)

	var names []string
	for _, entry := range entries.Elements() {
		name, _ := entry.(types.String)
		// An unknown entry stays in the list with an empty name, because only a list of one file gets the warning.
		names = append(names, name.ValueString())
	}

	if warning := inputs.IgnoredLocalValues(names, os.DirFS(".")); warning != "" {
		diags.AddAttributeWarning(at, "values_files does not read your values.yaml", warning)
	}
}
