package provider

import (
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
)

// setModel contains the attributes that set single values, in the shape of helm_release.
type setModel struct {
	Set          types.List `tfsdk:"set"`
	SetList      types.List `tfsdk:"set_list"`
	SetSensitive types.List `tfsdk:"set_sensitive"`
}

// setAttributes returns the attributes set, set_list and set_sensitive. Each is a list of entries with a name
// and a value.
func setAttributes() map[string]schema.Attribute {
	const syntax = "Value, in the syntax of Helm's `--set`. Escape commas and backslashes with a backslash."
	kind := schema.StringAttribute{
		Optional: true,
		MarkdownDescription: "How the value is read. `auto` recognises whole numbers, booleans and `null`. `string` keeps them as " +
			"strings. `literal` reads the value as YAML, and `name` as one key instead of a path. Default: `auto`.",
		Validators: []validator.String{
			validate.OneOf(string(component.AssignAuto), string(component.AssignString), string(component.AssignLiteral)),
		},
	}

	entries := func(description string, attributes map[string]schema.Attribute, checks ...validator.Object) schema.Attribute {
		attributes["name"] = schema.StringAttribute{
			Required: true,
			MarkdownDescription: "Path of the value, such as `image.tag` or `hosts[0].name`. Escape each dot inside a key: " +
				"`\"nodeSelector.kubernetes\\\\.io/os\"`.",
		}
		return schema.ListNestedAttribute{
			Optional:            true,
			MarkdownDescription: description,
			NestedObject:        schema.NestedAttributeObject{Attributes: attributes, Validators: checks},
			Validators:          []validator.List{listvalidator.NoNullValues()},
		}
	}

	return map[string]schema.Attribute{
		component.SetInput: entries("Single values, as in `helm_release`.", map[string]schema.Attribute{
			"value": schema.StringAttribute{Optional: true, MarkdownDescription: syntax + " Default: an empty string."},
			"type":  kind,
		}, warnOfDroppedBackslashes()),
		component.SetListInput: entries("Lists of values, as in `helm_release`.", map[string]schema.Attribute{
			"value": schema.ListAttribute{
				Required:            true,
				ElementType:         types.StringType,
				MarkdownDescription: "Items of the list. Each is read like a value of `set`.",
			},
		}, warnOfDroppedBackslashes()),
		component.SetSensitiveInput: entries("Single secret values, as in `helm_release`. Terraform keeps them in its "+
			"state.", map[string]schema.Attribute{
			"value": schema.StringAttribute{Required: true, Sensitive: true, MarkdownDescription: syntax},
			"type":  kind,
		}, warnOfSplitSecret(), warnOfDroppedBackslashes()),
	}
}

// warnOfSplitSecret warns about an entry of set_sensitive whose value Helm splits. Helm reads the password "a,b=c"
// as "a", and sets the stray key b. A plan cannot show that, because it masks the value. The warning does not quote it.
func warnOfSplitSecret() validator.Object {
	const description = "Commas in the value are escaped."
	return validate.Object(description, func(_ path.Path, value types.Object, diags *diag.Diagnostics) {
		if a := assignmentOf(value); len(inputs.StrayKeys(a)) > 0 {
			// The warning has no path, because Terraform would print that line of the configuration, with the secret.
			diags.AddWarning("A comma ends a value of set_sensitive", fmt.Sprintf(
				`Helm reads the value of %q only up to its first comma, and the rest as further assignments. `+
					`To keep commas, escape them with replace(value, ",", "\\,"), or use sensitive_values.`, a.Name))
		}
	})
}

// warnOfDroppedBackslashes warns about an entry from whose value Helm drops a backslash. It does not quote the value.
func warnOfDroppedBackslashes() validator.Object {
	const description = "Backslashes in the value are escaped."
	return validate.Object(description, func(at path.Path, value types.Object, diags *diag.Diagnostics) {
		if a := assignmentOf(value); a.DropsBackslash() {
			// The warning has no path, because Terraform would print that line of the configuration, with the value.
			diags.AddWarning("A value loses a backslash", fmt.Sprintf(
				`Helm reads a backslash in the value of %s (%q) as an escape, and drops it. `+
					`To keep backslashes, double them with replace(value, "\\", "\\\\"), or use values or sensitive_values.`, at, a.Name))
		}
	})
}

// assignments returns the entries of set and set_list, and those of set_sensitive.
func (m setModel) assignments() (public, secret []component.Assignment) {
	public = append(assignmentsOf(component.SetInput, m.Set), assignmentsOf(component.SetListInput, m.SetList)...)
	return public, assignmentsOf(component.SetSensitiveInput, m.SetSensitive)
}

// assignmentsOf converts the entries of set, set_list or set_sensitive. Each notes its attribute and its position.
func assignmentsOf(attribute string, entries types.List) []component.Assignment {
	var all []component.Assignment
	for i, element := range entries.Elements() {
		entry, _ := element.(types.Object)
		a := assignmentOf(entry)
		a.Attribute = attribute
		a.Index = i
		all = append(all, a)
	}
	return all
}

// assignmentOf converts one entry. Its unknown and null parts become empty texts.
func assignmentOf(entry types.Object) component.Assignment {
	a := component.Assignment{
		Name:  textIn(entry, "name"),
		Value: textIn(entry, "value"),
		Type:  component.AssignmentType(textIn(entry, "type")),
	}
	if items, isList := entry.Attributes()["value"].(types.List); isList {
		// This is an entry of set_list.
		a.Value = helmList(items)
	}
	return a
}

// helmList writes a list as {a,b}. Like helm_release, it skips null items and escapes nothing.
func helmList(list types.List) string {
	var items []string
	for _, element := range list.Elements() {
		if text, ok := element.(types.String); ok && !text.IsNull() {
			items = append(items, text.ValueString())
		}
	}
	return "{" + strings.Join(items, ",") + "}"
}

// textIn returns a child of an object. It is empty unless the child is a known text.
func textIn(object types.Object, name string) string {
	text, _ := object.Attributes()[name].(types.String)
	return text.ValueString()
}
