// Command terraform-provider-NAME, under any of the names helm, kubectl, kubernetes and kustomization, is a provider
// whose resources a component takes over. It keeps the state that the provider of that name keeps of a resource, as far
// as a moved block needs it, and touches no cluster: tests make the objects themselves, as the provider would.
package main

import (
	"context"
	"log"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider"
	"github.com/hashicorp/terraform-plugin-framework/providerserver"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// resources are the resource types by provider.
var resources = map[string]string{
	"helm": "helm_release", "kubectl": "kubectl_manifest", "kubernetes": "kubernetes_manifest", "kustomization": "kustomization_resource",
}

func main() {
	name := strings.TrimPrefix(filepath.Base(os.Args[0]), "terraform-provider-")
	err := providerserver.Serve(context.Background(), func() provider.Provider { return former{name} }, providerserver.ServeOpts{
		Address: "registry.terraform.io/former/" + name,
	})
	if err != nil {
		log.Fatal(err)
	}
}

type former struct{ name string }

func (p former) Metadata(_ context.Context, _ provider.MetadataRequest, resp *provider.MetadataResponse) {
	resp.TypeName = p.name
}

func (former) Schema(context.Context, provider.SchemaRequest, *provider.SchemaResponse)          {}
func (former) Configure(context.Context, provider.ConfigureRequest, *provider.ConfigureResponse) {}
func (former) DataSources(context.Context) []func() datasource.DataSource                        { return nil }

func (p former) Resources(context.Context) []func() resource.Resource {
	return []func() resource.Resource{func() resource.Resource { return kept{resources[p.name]} }}
}

// kept is a resource that is nothing but state.
type kept struct{ typeName string }

func (r kept) Metadata(_ context.Context, _ resource.MetadataRequest, resp *resource.MetadataResponse) {
	resp.TypeName = r.typeName
}

func (kept) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	resp.Schema = schema.Schema{Attributes: map[string]schema.Attribute{
		"id":        schema.StringAttribute{Computed: true},
		"name":      schema.StringAttribute{Optional: true},
		"namespace": schema.StringAttribute{Optional: true},
		"manifest":  schema.StringAttribute{Optional: true},
	}}
}

func (kept) Create(ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse) {
	resp.State.Raw = req.Plan.Raw
	resp.Diagnostics.Append(resp.State.SetAttribute(ctx, path.Root("id"), types.StringValue("kept"))...)
}

func (kept) Read(context.Context, resource.ReadRequest, *resource.ReadResponse) {}

func (kept) Update(_ context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	resp.State.Raw = req.Plan.Raw
}

func (kept) Delete(context.Context, resource.DeleteRequest, *resource.DeleteResponse) {}
