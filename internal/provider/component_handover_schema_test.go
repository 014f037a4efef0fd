package provider

import (
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework-timeouts/resource/timeouts"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/booldefault"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/boolplanmodifier"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/planmodifier"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

func TestTheSchemaAllowsAHandover(t *testing.T) {
	for _, found := range ignoredByHandover("component", reflect.ValueOf(componentSchema()), false) {
		t.Errorf("%s, which a plan would ignore: see component_handover.go", found)
	}
}

func TestWhatAHandoverWouldIgnoreIsFound(t *testing.T) {
	with := func(attribute schema.Attribute) schema.Block {
		return schema.SingleNestedBlock{Attributes: map[string]schema.Attribute{"a": attribute}}
	}
	for want, block := range map[string]schema.Block{
		"list.b.a has a default":                    with(schema.BoolAttribute{Default: booldefault.StaticBool(true)}),
		"list.b.a has a custom type":                with(schema.BoolAttribute{CustomType: types.BoolType}),
		"list.b.a has a plan modifier":              with(schema.BoolAttribute{PlanModifiers: []planmodifier.Bool{boolplanmodifier.RequiresReplace()}}),
		"list.b.a is write-only, and nested":        with(schema.BoolAttribute{WriteOnly: true}),
		"list.b.a is computed, and nested":          with(schema.BoolAttribute{Computed: true}),
		"list.b is a list of blocks inside another": schema.ListNestedBlock{},
	} {
		list := schema.ListNestedBlock{NestedObject: schema.NestedBlockObject{Blocks: map[string]schema.Block{"b": block}}}
		if diff := cmp.Diff([]string{want}, ignoredByHandover("list", reflect.ValueOf(list), false)); diff != "" {
			t.Error(diff)
		}
	}
}

// ignoredByHandover lists the parts of a schema that give the framework something to do with a plan.
func ignoredByHandover(at string, node reflect.Value, inList bool) (found []string) {
	switch node.Interface().(type) {
	case schema.ListNestedBlock, schema.SetNestedBlock:
		if inList {
			found = append(found, at+" is a list of blocks inside another")
		}
	}
	for field, value := range node.Fields() {
		switch field.Name {
		case "WriteOnly":
			if value.Bool() && strings.Count(at, ".") > 1 {
				found = append(found, at+" is write-only, and nested")
			}
		case "Computed":
			if value.Bool() && strings.Count(at, ".") > 1 && !isInComputed(at) {
				found = append(found, at+" is computed, and nested")
			}
		case "Default":
			if !value.IsNil() {
				found = append(found, at+" has a default")
			}
		case "CustomType":
			switch value.Interface().(type) {
			case nil, timeouts.Type: // It only adds methods that read the durations.
			default:
				found = append(found, at+" has a custom type")
			}
		case "PlanModifiers":
			if value.Len() > 0 {
				found = append(found, at+" has a plan modifier")
			}
		case "NestedObject":
			found = append(found, ignoredByHandover(at, value, true)...)
		case "Attributes", "Blocks":
			for name, child := range value.Seq2() {
				found = append(found, ignoredByHandover(at+"."+name.String(), child.Elem(), inList)...)
			}
		}
	}
	return found
}

// isInComputed reports whether a path is below an attribute that no configuration can set. That is unknown as a whole.
func isInComputed(at string) bool {
	top, ok := componentSchema().Attributes[strings.Split(at, ".")[1]]
	return ok && top.IsComputed() && !top.IsOptional()
}
