package acceptance

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kubewave/terraform-provider-component/internal/provider"
)

// querier is the provider as terraform query talks to it.
type querier struct {
	*story
	server tfprotov6.ProviderServer
	lists  tfprotov6.ListResourceServer
	schema *tfprotov6.GetProviderSchemaResponse
}

func (s *story) querier() *querier {
	s.Helper()
	server := provider.Server("test", &provider.Shutdown{})()
	q := &querier{story: s, server: server, lists: server.(tfprotov6.ListResourceServer)}
	var err error
	q.schema, err = server.GetProviderSchema(s.ctx, &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		s.Fatal(err)
	}
	config := q.value(q.schema.Provider.ValueType(), map[string]any{"kubernetes": map[string]any{"config_path": s.kubeconfig}})
	answer, err := server.ConfigureProvider(s.ctx, &tfprotov6.ConfigureProviderRequest{Config: config})
	if err != nil || len(answer.Diagnostics) > 0 {
		s.Fatalf("the provider is not configured: %v %v", err, answer)
	}
	return q
}

// value makes a value of an object type; what is left out is null.
func (q *querier) value(kind tftypes.Type, content map[string]any) *tfprotov6.DynamicValue {
	q.Helper()
	value, err := tfprotov6.NewDynamicValue(kind, filledIn(kind, content))
	if err != nil {
		q.Fatal(err)
	}
	return &value
}

func filledIn(kind tftypes.Type, content any) tftypes.Value {
	object, isObject := kind.(tftypes.Object)
	fields, hasFields := content.(map[string]any)
	list, isList := kind.(tftypes.List)
	switch {
	case isObject && hasFields:
		values := map[string]tftypes.Value{}
		for name, kind := range object.AttributeTypes {
			values[name] = filledIn(kind, fields[name])
		}
		return tftypes.NewValue(kind, values)
	case isList && hasFields:
		return tftypes.NewValue(kind, []tftypes.Value{filledIn(list.ElementType, content)})
	}
	return tftypes.NewValue(kind, content)
}

// listed is what a list block finds: names, and with attributes the values of one of them.
type listed struct {
	name, namespace, attribute string
}

func (q *querier) list(typeName, attribute string, limit int64) []listed {
	q.Helper()
	stream, err := q.lists.ListResource(q.ctx, &tfprotov6.ListResourceRequest{
		TypeName: typeName, IncludeResource: attribute != "", Limit: limit,
		Config: q.value(q.schema.ListResourceSchemas[typeName].ValueType(), map[string]any{"namespace": q.namespace}),
	})
	if err != nil {
		q.Fatal(err)
	}
	var all []listed
	for result := range stream.Results {
		for _, d := range result.Diagnostics {
			q.Errorf("%s: %s", d.Summary, d.Detail)
		}
		found := listed{}
		identity := q.attributes(result.Identity.IdentityData, q.identityType(typeName))
		found.name, found.namespace = text(identity["name"]), text(identity["namespace"])
		if attribute != "" {
			found.attribute = text(q.attributes(result.Resource, q.schema.ResourceSchemas[typeName].ValueType())[attribute])
		}
		all = append(all, found)
	}
	return all
}

func (q *querier) identityType(typeName string) tftypes.Type {
	q.Helper()
	schemas, err := q.server.GetResourceIdentitySchemas(q.ctx, &tfprotov6.GetResourceIdentitySchemasRequest{})
	if err != nil {
		q.Fatal(err)
	}
	return schemas.IdentitySchemas[typeName].ValueType()
}

func (q *querier) attributes(content *tfprotov6.DynamicValue, kind tftypes.Type) map[string]tftypes.Value {
	q.Helper()
	value, err := content.Unmarshal(kind)
	if err != nil {
		q.Fatal(err)
	}
	var attributes map[string]tftypes.Value
	if err := value.As(&attributes); err != nil {
		q.Fatal(err)
	}
	return attributes
}

func text(value tftypes.Value) string {
	var content string
	_ = value.As(&content) // another type has none
	return content
}

// terraform query finds components and blueprints, with what an import would bring.
func TestAccQuery(t *testing.T) {
	s := newStory(t, "query")
	s.files(greeting)
	s.blueprint()
	s.usersOfBlueprint(byDigest, "a", "b")
	s.apply()
	q := s.querier()
	for name, test := range map[string]struct {
		typeName, attribute string
		limit               int64
		want                []listed
	}{
		"components":                 {"component", "", 0, []listed{{name: "a"}, {name: "b"}}},
		"one of them":                {"component", "", 1, []listed{{name: "a"}}},
		"components with attributes": {"component", "status", 0, []listed{{name: "a", attribute: "Ready"}, {name: "b", attribute: "Ready"}}},
		"blueprints":                 {"component_blueprint", "", 0, []listed{{name: "web"}}},
		"blueprints with attributes": {"component_blueprint", "directory", 0, []listed{{name: "web", attribute: "./blueprint"}}},
	} {
		t.Run(name, func(t *testing.T) {
			for i := range test.want {
				test.want[i].namespace = s.namespace
			}
			got := q.list(test.typeName, test.attribute, test.limit)
			if diff := cmp.Diff(test.want, got, cmp.AllowUnexported(listed{})); diff != "" {
				t.Error(diff)
			}
		})
	}
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
}

// From Terraform 1.12 on an import names a resource by its identity: it brings what the id would.
func TestAccImportByIdentity(t *testing.T) {
	s := newStory(t, "identity")
	s.files(greeting)
	s.blueprint()
	s.usersOfBlueprint(byDigest, "a")
	s.apply()
	q := s.querier()
	for typeName, want := range map[string]map[string]string{
		"component":           {"id": "NAMESPACE/a", "name": "a", "status": "Ready"},
		"component_blueprint": {"id": "NAMESPACE/web", "name": "web", "directory": "./blueprint"},
	} {
		t.Run(typeName, func(t *testing.T) {
			got := q.imported(typeName, map[string]any{"namespace": s.namespace, "name": want["name"]})
			for attribute, value := range want {
				if text(got[attribute]) != s.place(value) {
					t.Errorf("%s is %s, want %q", attribute, got[attribute], s.place(value))
				}
			}
		})
	}
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
}

// imported are the attributes of a resource after an import by identity and the read that follows.
func (q *querier) imported(typeName string, identity map[string]any) map[string]tftypes.Value {
	q.Helper()
	answer, err := q.server.ImportResourceState(q.ctx, &tfprotov6.ImportResourceStateRequest{
		TypeName: typeName, Identity: &tfprotov6.ResourceIdentityData{IdentityData: q.value(q.identityType(typeName), identity)},
	})
	if err != nil || len(answer.ImportedResources) != 1 {
		q.Fatalf("import: %v %v", err, answer)
	}
	found := answer.ImportedResources[0]
	read, err := q.server.ReadResource(q.ctx, &tfprotov6.ReadResourceRequest{
		TypeName: typeName, CurrentState: found.State, Private: found.Private, CurrentIdentity: found.Identity,
	})
	if err != nil || len(read.Diagnostics) > 0 {
		q.Fatalf("read: %v %v", err, read)
	}
	return q.attributes(read.NewState, q.schema.ResourceSchemas[typeName].ValueType())
}
