package acceptance

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const (
	// roleChart has a ConfigMap that stays in a destroy, and whose value comes from a role.
	roleChart = `
-- chart/Chart.yaml --
{apiVersion: v2, name: shop, version: 1.0.0}
-- chart/templates/all.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: "{{ .Release.Name }}", annotations: {terraform-provider-component/delete-policy: orphan}}
data: {role: "{{ .Values.role }}"}
-- role.tf --
resource "terraform_data" "role" { input = "first" }
`
	unknownRole    = "values = [yamlencode({ role = terraform_data.role.output })]"
	deliberateStop = "it stops on purpose. Then plan again."
)

func (s *story) createMapOfRole(name, data string) {
	s.Helper()
	s.create(s.manifests("{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}, data: {" + data + "}}")[0])
}

func (s *story) expectRole(name, want string) {
	s.Helper()
	if got := s.field("ConfigMap/NAMESPACE/"+name, "data", "role"); got != want {
		s.Errorf("the ConfigMap %s has the role %v, want %s", name, got, want)
	}
}

func TestAccAnUnknownValueOverwritesNothingUnseen(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	s := newStory(t, "unseen")
	s.makeNamespace()
	s.createMapOfRole("web", "role: only-copy")
	s.files(roleChart)
	s.chart(unknownRole)

	s.expectOmits(s.plan("-out=saved.tfplan"), "overwrites")
	said := s.applySaved(failure)
	s.expectSays(said, "ConfigMap/NAMESPACE/web", deliberateStop, "Error: Provider produced inconsistent final plan", ".overwrites")
	s.expectRole("web", "only-copy")
	s.expectGone("Secret/NAMESPACE/component.web")

	said = s.apply()
	s.expectSays(said, "overwrites = <<-EOT ConfigMap/NAMESPACE/web", ".data.role: differs from values.role",
		"To see the hidden live text, run: kubectl get configmap/web -n NAMESPACE -o yaml")
	s.expectOmits(said, "inconsistent")
	s.expectRole("web", "first")

	// A replacement must not stop after its deletion, although the orphaned ConfigMap then has no owner.
	s.replace("role.tf", "first", "second")
	s.apply("-replace=component.web")
	s.expectRole("web", "second")

	s.replace("role.tf", "second", "third")
	s.terraform(0, "taint", "component.web")
	s.apply()
	s.expectRole("web", "third")

	// An update stops like a create.
	s.createMapOfRole("more", "role: only-copy")
	s.file("chart/templates/more.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: more}, data: {role: default}}")
	s.replace("role.tf", "third", "fourth")
	s.expectSays(s.applyFails(), deliberateStop, ".overwrites")
	s.expectRole("more", "only-copy")
	s.expectRole("web", "third")
	s.destroy()
	s.expectRole("more", "only-copy")
}

func TestAccAdoptionsThatNeedOneRun(t *testing.T) {
	s := newStory(t, "one-run")
	s.makeNamespace()
	s.files(roleChart)
	adopters := func(arguments map[string]string) {
		for name, more := range arguments {
			resource := webComponent(`source = { helm_chart = { path = "./chart" } }`, more)
			s.file(name+".tf", strings.ReplaceAll(resource, `"web"`, `"`+name+`"`))
		}
	}

	s.createMapOfRole("adds", "")
	s.createMapOfRole("always", "role: former")
	adopters(map[string]string{
		"new":    unknownRole,
		"adds":   unknownRole,
		"always": unknownRole + "\n" + `adoption_policy = "Always"`,
	})
	s.expectOmits(s.apply(), "overwrites")
	for _, name := range []string{"new", "adds", "always"} {
		s.expectRole(name, "first")
	}

	// One plan names the object in its estimate. The other lists it, but lacks the cluster.
	s.createMapOfRole("estimated", "role: former")
	s.createMapOfRole("add-on", "role: former")
	adopters(map[string]string{"estimated": "values = { role = \"known\" }\nrender_at_apply = true"})
	s.files(`
-- add-on/all.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: add-on}, data: {role: known}}
-- add-on.tf --
resource "terraform_data" "cluster" { input = "KUBECONFIG" }

provider "component" {
  alias = "new"
  kubernetes {
    config_path = terraform_data.cluster.output
  }
}

resource "component" "add_on" {
  provider  = component.new
  name      = "add-on"
  namespace = "NAMESPACE"
  source    = { directory = "./add-on" }
}
`)
	s.expectSays(s.apply(), `overwrites = <<-EOT ConfigMap/NAMESPACE/estimated`, "overwrites = (known after apply)")
	s.expectRole("estimated", "known")
	s.expectRole("add-on", "known")
}

// The ConfigMap of values_from appears after both plans, so Terraform has nothing to compare.
func TestAccALateInputOverwritesNothingUnseen(t *testing.T) {
	s := newStory(t, "late-input")
	s.makeNamespace()
	s.createMapOfRole("web", "role: only-copy")
	s.files(roleChart)
	s.chart("values_from {\nkind = \"ConfigMap\"\nname = \"late\"\n}")
	s.relayedBy(func(provider tfprotov6.ProviderServer) tfprotov6.ProviderServer {
		return beforeApply{provider, sync.OnceFunc(func() { s.createMapOfRole("late", `values.yaml: "role: late"`) })}
	})

	s.expectSays(s.applyFails(), "The apply would overwrite existing objects", "ConfigMap/NAMESPACE/web", "Run terraform plan again")
	s.expectRole("web", "only-copy")
	s.expectSays(s.apply(), `.data.role: (hidden text) -> "late"`)
	s.expectRole("web", "late")
}

// beforeApply is a provider that calls a function before it applies a change.
type beforeApply struct {
	tfprotov6.ProviderServer
	call func()
}

func (p beforeApply) ApplyResourceChange(
	ctx context.Context, req *tfprotov6.ApplyResourceChangeRequest,
) (*tfprotov6.ApplyResourceChangeResponse, error) {
	p.call()
	return p.ProviderServer.ApplyResourceChange(ctx, req)
}
