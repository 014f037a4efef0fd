// Command actionschemas adds the actions and list resources of the provider to the output of "terraform providers
// schema -json". OpenTofu and Terraform before 1.14 omit them, but the docs must not depend on the CLI. It also adds
// the keys of the attribute source, which Terraform only knows as dynamic.
//
//	actionschemas < schema.json > complete.json
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/provider"
)

func main() {
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "actionschemas:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	var schemas struct {
		Version   string                                `json:"format_version"`
		Providers map[string]map[string]json.RawMessage `json:"provider_schemas"`
	}
	if err := json.NewDecoder(os.Stdin).Decode(&schemas); err != nil {
		return err
	}
	own, err := provider.Server("", &provider.Shutdown{})().GetProviderSchema(ctx, &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		return err
	}
	actions := map[string]tfjson.ActionSchema{}
	for name, action := range own.ActionSchemas {
		block, err := blockOf(action.Schema.Block)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		actions[name] = tfjson.ActionSchema{Block: block}
	}
	lists := map[string]tfjson.Schema{}
	for name, list := range own.ListResourceSchemas {
		block, err := blockOf(list.Block)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		lists[name] = tfjson.Schema{Block: block}
	}
	for _, parts := range schemas.Providers {
		parts["list_resource_schemas"], err = json.Marshal(lists)
		if err != nil {
			return err
		}
		parts["action_schemas"], err = json.Marshal(actions)
		if err != nil {
			return err
		}
		for kind, name := range map[string]string{"resource_schemas": "component", "data_source_schemas": "component_render"} {
			var all map[string]tfjson.Schema
			if err := json.Unmarshal(parts[kind], &all); err != nil {
				return err
			}
			all[name].Block.Attributes["source"] = attributeOf(ctx, provider.SourceKeys())
			if parts[kind], err = json.Marshal(all); err != nil {
				return err
			}
		}
	}
	return json.NewEncoder(os.Stdout).Encode(schemas)
}

// attributeOf converts a part of [provider.SourceKeys].
func attributeOf(ctx context.Context, a schema.Attribute) *tfjson.SchemaAttribute {
	converted := &tfjson.SchemaAttribute{
		Description: a.GetMarkdownDescription(), DescriptionKind: tfjson.SchemaDescriptionKindMarkdown,
		Required: a.IsRequired(), Optional: a.IsOptional(),
	}
	nested, isNested := a.(schema.SingleNestedAttribute)
	if !isNested {
		kind, _ := json.Marshal(a.GetType().TerraformType(ctx)) // Both libraries write types in the same JSON.
		_ = json.Unmarshal(kind, &converted.AttributeType)
		return converted
	}

	children := map[string]*tfjson.SchemaAttribute{}
	for name, child := range nested.Attributes {
		children[name] = attributeOf(ctx, child)
	}
	converted.AttributeNestedType = &tfjson.SchemaNestedAttributeType{NestingMode: tfjson.SchemaNestingModeSingle, Attributes: children}
	return converted
}

// blockOf converts a block without nested blocks and attributes.
func blockOf(block *tfprotov6.SchemaBlock) (*tfjson.SchemaBlock, error) {
	converted := &tfjson.SchemaBlock{
		Description: block.Description, DescriptionKind: tfjson.SchemaDescriptionKindMarkdown, Attributes: map[string]*tfjson.SchemaAttribute{},
	}
	if len(block.BlockTypes) > 0 {
		return nil, fmt.Errorf("the block %s cannot be converted", block.BlockTypes[0].TypeName)
	}
	for _, a := range block.Attributes {
		attribute := &tfjson.SchemaAttribute{
			Description: a.Description, DescriptionKind: tfjson.SchemaDescriptionKindMarkdown, Required: a.Required, Optional: a.Optional,
		}
		kind, err := json.Marshal(a.ValueType())
		if err == nil {
			err = json.Unmarshal(kind, &attribute.AttributeType)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", a.Name, err)
		}
		converted.Attributes[a.Name] = attribute
	}
	return converted, nil
}
