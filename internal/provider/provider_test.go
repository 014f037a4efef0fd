package provider

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/provider"
	"github.com/hashicorp/terraform-plugin-framework/providerserver"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	testresource "github.com/hashicorp/terraform-plugin-testing/helper/resource"

	"github.com/kubewave/terraform-provider-component/internal/provider/config"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
	"github.com/kubewave/terraform-provider-component/test/support/tfvalue"
)

type (
	attributes = tfvalue.Attributes
	notKnown   = tfvalue.Unknown
)

// providerConfig makes a configuration of the provider.
func providerConfig(t *testing.T, options attributes) tfsdk.Config {
	t.Helper()
	schema := config.Schema()
	return tfsdk.Config{Schema: schema, Raw: tfvalue.Raw(t, schema.Type().TerraformType(t.Context()), options)}
}

func TestProviderSchema(t *testing.T) {
	server := Server("test", &Shutdown{})()
	response, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range response.Diagnostics {
		t.Errorf("%s: %s", d.Summary, d.Detail)
	}
	var sensitive []string
	for _, block := range response.Provider.Block.BlockTypes {
		for _, attribute := range block.Block.Attributes {
			if attribute.Sensitive {
				sensitive = append(sensitive, attribute.Name)
			}
		}
	}
	slices.Sort(sensitive)
	if diff := cmp.Diff([]string{"age_keys", "client_key", "config_raw", "headers", "password", "pgp_keys", "proxy_url", "ssh_passphrase",
		"ssh_private_key", "token"}, slices.Compact(sensitive)); diff != "" {
		t.Errorf("sensitive options: %s", diff)
	}
}

// Nothing is dialled and no file is read: what is configured here exists
// nowhere.
func TestConfigure(t *testing.T) {
	p := newProvider("1.2.3", &Shutdown{})
	tests := map[string]struct {
		config attributes
		want   []string
	}{
		"a cluster that is not there": {attributes{"kubernetes": attributes{"host": "https://127.0.0.1:1", "token": "t"}}, nil},
		"a file that is not there":    {attributes{"kubernetes": attributes{"config_path": "/nowhere"}}, nil},
		"nothing at all":              {attributes{}, nil},
		"an unknown host":             {attributes{"kubernetes": attributes{"host": notKnown{}, "token": "t"}}, []string{"kubernetes.host"}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			var resp provider.ConfigureResponse
			p.Configure(t.Context(), provider.ConfigureRequest{Config: providerConfig(t, test.config)}, &resp)
			if resp.Diagnostics.HasError() {
				t.Fatal(resp.Diagnostics)
			}
			have := resp.ResourceData.(*providerData).settings
			if have.Version != "1.2.3" || resp.DataSourceData != resp.ResourceData {
				t.Errorf("handed over: %+v", have)
			}
			if diff := cmp.Diff(test.want, have.Unknown); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// A client such as Terraform Stacks can plan the resources later, when their cluster is known.
func TestAnUnknownClusterIsDeferred(t *testing.T) {
	known, unknown := attributes{"host": "https://127.0.0.1:1"}, attributes{"host": notKnown{}}
	for name, c := range map[string]struct {
		config            attributes
		allowed, deferred bool
	}{
		"an unknown address": {attributes{"kubernetes": unknown}, true, true},
		"an unknown address of a cluster": {attributes{"kubernetes": known, "cluster": []any{attributes{"name": "eu", "host": notKnown{}}}},
			true, true},
		"a known address, as in every apply": {attributes{"kubernetes": known}, true, false},
		"a client that cannot defer":         {attributes{"kubernetes": unknown}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			req := provider.ConfigureRequest{Config: providerConfig(t, c.config)}
			req.ClientCapabilities.DeferralAllowed = c.allowed
			var resp provider.ConfigureResponse
			newProvider("test", &Shutdown{}).Configure(t.Context(), req, &resp)
			if resp.Diagnostics.HasError() || (resp.Deferred != nil) != c.deferred {
				t.Errorf("deferred: %v, diagnostics: %v", resp.Deferred, resp.Diagnostics)
			}
		})
	}
}

// schemaOnly is a component that can be validated and nothing else.
type schemaOnly struct{}

func (schemaOnly) Metadata(_ context.Context, _ resource.MetadataRequest, resp *resource.MetadataResponse) {
	resp.TypeName = "component"
}

func (schemaOnly) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	resp.Schema = componentSchema()
}
func (schemaOnly) Create(context.Context, resource.CreateRequest, *resource.CreateResponse) {}
func (schemaOnly) Read(context.Context, resource.ReadRequest, *resource.ReadResponse)       {}
func (schemaOnly) Update(context.Context, resource.UpdateRequest, *resource.UpdateResponse) {}
func (schemaOnly) Delete(context.Context, resource.DeleteRequest, *resource.DeleteResponse) {}

// validatingProvider is the provider with a component that can be validated
// and nothing else.
type validatingProvider struct{ componentProvider }

func (*validatingProvider) Resources(context.Context) []func() resource.Resource {
	return []func() resource.Resource{func() resource.Resource { return schemaOnly{} }}
}

// ListResources are none: a list needs its resource.
func (*validatingProvider) ListResources(context.Context) []func() list.ListResource { return nil }

// componentBlock writes a component with attributes; provider chooses an alias.
func componentBlock(number int, provider, attributes string) string {
	if provider != "" {
		attributes += "\nprovider = component." + provider
	}
	return fmt.Sprintf(`
resource "component" "x%d" {
name      = "web"
namespace = "shop"
%s
}
`, number, attributes)
}

// terraform plans a configuration with the real Terraform CLI. Without wants
// it must succeed; otherwise it must say all of them. What is wanted is looked
// for regardless of line breaks, which depend on the width of the screen.
func terraform(t *testing.T, config string, wants map[string]string) {
	t.Helper()
	testneed.Acceptance(t)
	binary, err := tfcli.Path()
	if err != nil {
		t.Fatalf("%v; or install Terraform: https://developer.hashicorp.com/terraform/install", err)
	}
	t.Setenv("TF_ACC_TERRAFORM_PATH", binary)
	said := false
	testresource.UnitTest(t, testresource.TestCase{
		ProtoV6ProviderFactories: map[string]func() (tfprotov6.ProviderServer, error){
			"component": providerserver.NewProtocol6WithError(&validatingProvider{*newProvider("test", &Shutdown{})}),
		},
		ErrorCheck: func(err error) error {
			said = true
			for name, want := range wants {
				if !strings.Contains(strings.Join(strings.Fields(err.Error()), " "), want) {
					return fmt.Errorf("%s: %q is not in: %w", name, want, err)
				}
			}
			if len(wants) == 0 {
				return err
			}
			return nil
		},
		Steps: []testresource.TestStep{{Config: config, PlanOnly: true, ExpectNonEmptyPlan: len(wants) == 0}},
	})
	if len(wants) > 0 && !said {
		t.Error("Terraform accepted it")
	}
}

// Misspelt options, each in the configuration of a provider of its own.
func TestTerraformRefusesProviders(t *testing.T) {
	tests := map[string]struct{ options, want string }{
		"a misspelt option":               {"kubernetes {\nconfig_contxt = \"prod\"\n}", `argument named "config_contxt" is not expected`},
		"a misspelt option of exec":       {"kubernetes {\nexec {\ncomand = \"x\"\n}\n}", `argument named "comand" is not expected`},
		"kubernetes as an attribute":      {"kubernetes = { host = \"h\" }", `argument named "kubernetes" is not expected`},
		"an option that is set but empty": {"kubernetes {\nhost = \"\"\n}", "The option host is empty"},
		"a password in a URL":             {"registry {\nurl = \"https://me:pw@x.example\"\n}", "without a user name"},
		"a prefix that matches everybody": {"reclaimed_field_managers = [\"\"]", "string length must be at least 1"},
	}
	config, wants := "", map[string]string{}
	for name, test := range tests {
		alias := fmt.Sprintf("p%d", len(wants))
		config += fmt.Sprintf("provider \"component\" {\nalias = %q\n%s\n}\n", alias, test.options)
		config += componentBlock(len(wants), alias, `source = { directory = "." }`)
		wants[name] = test.want
	}
	terraform(t, config, wants)
}

// What is not known until apply may still be right, and nothing is dialled.
func TestTerraformAcceptsUnknown(t *testing.T) {
	terraform(t, `
resource "terraform_data" "later" { input = "x" }
provider "component" {
  kubernetes {
    host  = terraform_data.later.output
    token = terraform_data.later.output
    exec {
      command = terraform_data.later.output
    }
  }
}
`+componentBlock(0, "", `source = { files = { "a.yaml" = terraform_data.later.output } }`)+
		componentBlock(1, "", `source = { directory = terraform_data.later.output }`)+
		componentBlock(2, "", `source = jsondecode(terraform_data.later.output)`)+
		componentBlock(3, "", "source = { helm_chart = { path = \".\" } }\nvalues = { a = terraform_data.later.output }")+
		componentBlock(4, "", "source = { helm_chart = { path = \".\" } }\nvalues = jsondecode(terraform_data.later.output)"), nil)
}
