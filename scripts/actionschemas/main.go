// Command actionschemas adds the actions and list resources of the provider to the output of "terraform providers
// schema -json". OpenTofu and Terraform before 1.14 omit them, but the docs must not depend on the CLI.
//
//	actionschemas < schema.json > complete.json
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"

	tfjson "github.com/hashicorp/terraform-json"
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
	// Only the actions and list resources are replaced, so the rest stays as the CLI has written it.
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
	}
	return json.NewEncoder(os.Stdout).Encode(schemas)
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
