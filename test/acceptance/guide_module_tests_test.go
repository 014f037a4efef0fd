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

// withAliasUnderTest returns a module in which the claim of the component a moves to b, which belongs to an alias.
// Each alias of a test file has a process of its own, which serves all runs.
func withAliasUnderTest(t *testing.T, runs string) *story {
	s := newStory(t, "tested")
	s.file("main.tf", `
variable "moved" { default = false }
variable "removed" { default = false }
locals {
  claim = { "data.yaml" = "`+claimManifest("data")+`" }
  own   = { "own.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: own}}" }
}
resource "component" "a" {
  count      = var.removed ? 0 : 1
  name       = "a"
  namespace  = "NAMESPACE"
  source     = { files = merge(local.own, var.moved ? {} : local.claim) }
  depends_on = [component.b]
}
resource "component" "b" {
  provider        = component.second
  count           = var.moved ? 1 : 0
  name            = "b"
  namespace       = "NAMESPACE"
  adoption_policy = "Always"
  source          = { files = local.claim }
}
`)
	block := s.underTest()
	s.replace("provider.tf", `"kubewave/component"`, `"kubewave/component", configuration_aliases = [component.second]`)
	s.file("tests/it.tftest.hcl", block+strings.Replace(block, "{", "{\n  alias = \"second\"", 1)+"run \"install\" {}\n"+runs)
	return s
}

func TestAccMoveToAnAliasInATest(t *testing.T) {
	acceptance(t)
	const (
		claim        = "PersistentVolumeClaim/NAMESPACE/data"
		takeover     = "component NAMESPACE/b takes it over"
		move         = "run \"move\" {\n  variables { moved = true }\n}\n"
		plannedMove  = "run \"plan\" {\n  command = plan\n  variables { moved = true }\n}\n"
		moveAndLeave = "run \"remove\" {\n  variables {\n    moved   = true\n    removed = true\n  }\n}\n"
	)
	records := []string{"Secret/NAMESPACE/component.a", "Secret/NAMESPACE/component.b"}

	t.Run("the wrong order fails", func(t *testing.T) {
		s := withAliasUnderTest(t, move)
		s.replace("main.tf", claimManifest("data"), disposableClaimManifest("data"))
		s.replace("main.tf", "depends_on = [component.b]", "")
		s.replace("main.tf", "provider        = component.second", "provider = component.second\n  depends_on = [component.a]")
		s.expectSays(s.terraform(failure, "test", "-no-color"), "Error: Moved object would be deleted")
		s.expectGone(claim)
	})

	t.Run("a move that was only planned leaves nothing", func(t *testing.T) {
		s := withAliasUnderTest(t, plannedMove)
		runs, teardown, _ := strings.Cut(s.terraform(0, "test", "-no-color"), "tearing down")
		s.expectSays(runs, takeover)
		s.expectOmits(teardown, takeover)
		s.expectGone(append(records, claim)...)
	})

	// An adopted claim outlives the teardown.
	for name, runs := range map[string]string{
		"a move":                             move,
		"a move after its plan":              plannedMove + move,
		"a removed component after the plan": plannedMove + moveAndLeave,
	} {
		t.Run(name, func(t *testing.T) {
			s := withAliasUnderTest(t, runs)
			said := s.terraform(0, "test", "-no-color")
			lastRun := said[strings.LastIndex(said, `run "`):]
			s.expectSays(lastRun, takeover)
			s.expectOmits(said, "will be deleted with its data")
			s.expectGone(records...)
			s.expectExists(claim)
		})
	}
}
