package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// underTest turns the configuration into a module without a provider block, and returns that block for its test files.
// A current Terraform configures such a provider only once for all runs of a file.
func (s *story) underTest() (providerBlock string) {
	s.Helper()
	s.useCLI(testneed.Program(s.T, "terraform-current"))
	s.onOneMachine()
	requirement, block, _ := strings.Cut(string(contentOf(s.path, "provider.tf")), "\nprovider ")
	s.file("provider.tf", requirement)
	return "provider " + block
}

// The guide names what differs from ordinary commands.
func TestAccWhatDiffersInATest(t *testing.T) {
	acceptance(t)
	const runs = "run \"plan\" { command = plan }\nrun \"apply\" {}\n"
	second := func(name, files, more string) string {
		return `resource "component" "second" {
  name       = "` + name + `"
  namespace  = "NAMESPACE"
  source     = { directory = "./` + files + `" }
  depends_on = [component.web]
  ` + more + "\n}\n"
	}

	for name, c := range map[string]struct{ second, refusal string }{
		"the same name fails the apply, even with Always": {
			second("web", "other", `adoption_policy = "Always"`), "Two resources would create the same component",
		},
		"the same object fails the apply": {second("api", "manifests", ""), "Object belongs to another component"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "tested")
			s.files(oneMap)
			s.file("other/settings.yaml", settingsWith("level: info"))
			s.component()
			s.file("second.tf", c.second)
			s.file("tests/it.tftest.hcl", s.underTest()+runs)

			s.expectSays(s.terraform(failure, "test", "-no-color"), `run "plan"... pass`, `run "apply"... fail`, c.refusal)
			s.expectGone(oneMapID, "Secret/NAMESPACE/component.web")
		})
	}

	t.Run("a rename that creates first deletes the former claim", func(t *testing.T) {
		s := newStory(t, "tested")
		s.files(minimalChart + "-- chart/templates/claim.yaml --\n" + claimManifest(`"{{ .Release.Name }}"`))
		s.chart(createFirst)
		s.replace("main.tf", `name      = "web"`, "name      = var.name")
		s.file("variables.tf", `variable "name" { default = "web" }`)
		s.file("tests/it.tftest.hcl", s.underTest()+"run \"install\" {}\nrun \"rename\" {\n  variables { name = \"shop\" }\n}\n")

		s.expectSays(s.terraform(0, "test", "-no-color"), "will be deleted with its data")
		s.expectGone("PersistentVolumeClaim/NAMESPACE/web", "PersistentVolumeClaim/NAMESPACE/shop")
	})
}

// Each alias of a test file has a process of its own, which serves all runs.
func TestAccMoveToAnAliasInATest(t *testing.T) {
	s := newStory(t, "tested")
	s.file("main.tf", `
variable "moved" { default = false }
locals {
  claim = { "data.yaml" = "`+claimManifest("data")+`" }
  own   = { "own.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: own}}" }
}
resource "component" "a" {
  name      = "a"
  namespace = "NAMESPACE"
  source    = { files = merge(local.own, var.moved ? {} : local.claim) }
}
resource "component" "b" {
  provider        = component.second
  count           = var.moved ? 1 : 0
  name            = "b"
  namespace       = "NAMESPACE"
  adoption_policy = "Always"
  source          = { files = local.claim }
  depends_on      = [component.a]
}
`)
	block := s.underTest()
	s.replace("provider.tf", `"kubewave/component"`, `"kubewave/component", configuration_aliases = [component.second]`)
	s.file("tests/it.tftest.hcl", block+strings.Replace(block, "{", "{\n  alias = \"second\"", 1)+
		"run \"install\" {}\nrun \"move\" {\n  variables { moved = true }\n}\n")
	s.expectSays(s.terraform(failure, "test", "-no-color"), "Error: Moved object would be deleted")
	s.expectGone("PersistentVolumeClaim/NAMESPACE/data")

	s.replace("main.tf", "depends_on      = [component.a]", "")
	s.replace("main.tf", `name      = "a"`, "name = \"a\"\n  depends_on = [component.b]")
	s.expectSays(s.terraform(0, "test", "-no-color"), "component NAMESPACE/b takes it over")
	s.expectGone("Secret/NAMESPACE/component.a", "Secret/NAMESPACE/component.b")
}
