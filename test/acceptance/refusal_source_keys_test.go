package acceptance

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const pageID = "ConfigMap/NAMESPACE/page"

func (s *story) expectPageOf(version string) {
	s.Helper()
	if got := s.field(pageID, "data", "version"); got != version {
		s.Errorf("version %v is installed instead of %s", got, version)
	}
}

func TestAccAnUnknownKeyInSourceIsRefused(t *testing.T) {
	testneed.In(t, testneed.CLIs, testneed.Versions)
	s := newStory(t, "source-keys")
	_, url := openRepository(t, "1.2.3", "2.0.0")
	chart := func(keys string) string {
		return `{ helm_chart = { repository = "` + url + `", name = "page", ` + keys + ` } }`
	}

	s.file("main.tf", webComponent("source = "+chart(`vresion = "1.2.3", set_sensitive = "quiet-otter-4711"`)))
	said := s.terraform(1, "validate", "-no-color")
	s.expectSays(said, "with component.web", "Unknown key source.helm_chart.vresion", "Did you mean version?",
		"Set set_sensitive beside source.")
	s.expectOmits(said, "quiet-otter-4711")

	// Nobody can see the keys before the apply, which must then stop before the component.
	late := func(keys string) {
		s.file("late.tf", `resource "terraform_data" "source" { input = jsonencode(`+chart(keys)+`) }`)
	}
	late(`vresion = "1.2.3"`)
	s.file("main.tf", webComponent("source = jsondecode(terraform_data.source.output)"))
	s.expectSays(s.applyFails(), "Did you mean version?")
	s.expectGone(pageID, "Secret/NAMESPACE/component.web")

	late(`version = "1.2.3"`)
	s.apply()
	s.expectPageOf("1.2.3")
	s.destroy()
}

// Terraform notes sensitive parts by path, and compares the types of its two plans. So the state must follow each
// rewrite, although the component does not.
func TestAccARewriteOfSourceAndValuesChangesNoObject(t *testing.T) {
	testneed.In(t, testneed.CLIs, testneed.Versions)
	const secret = "quiet-otter-4711"
	s := newStory(t, "rewritten")
	s.files(`
-- chart/Chart.yaml --
{apiVersion: v2, name: page, version: 1.0.0}
-- chart/templates/page.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {text: "{{ .Values.text }}"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: upgraded, annotations: {helm.sh/hook: pre-upgrade}}}
-- inputs.tf --
resource "terraform_data" "inputs" { input = { path = "./chart", text = "hello" } }
locals {
  path   = terraform_data.inputs.output.path
  values = { text = terraform_data.inputs.output.text, spare = sensitive("` + secret + `") }
}
`)
	s.file("main.tf", webComponent(`source = { helm_chart = { path = local.path } }`, `values = local.values`))
	said := s.apply()
	before := s.versions()

	// The conditional makes a map, and -generate-config-out has written null keys.
	s.file("main.tf", webComponent(
		`source = { values = null, git = null, helm_chart = local.path != "" ? { path = local.path } : { name = "other" } }`,
		`values = [local.values, "# nothing"]`))
	said += s.apply()
	said += s.apply("-replace=terraform_data.inputs")
	s.expectVersions("a rewrite", before)
	s.expectGone("ConfigMap/NAMESPACE/upgraded")

	s.expectNoLeak("a plan", said+s.destroy(), secret)
}

func TestAccAnIgnoredVersionOfAChartStays(t *testing.T) {
	s := newStory(t, "ignored-version")
	_, url := openRepository(t, "1.2.3", "2.0.0")
	s.file("main.tf", webComponent(`source = { helm_chart = { repository = "`+url+`", name = "page", version = "1.2.3" } }`,
		`values = { text = "one" }`, `lifecycle { ignore_changes = [source.helm_chart.version] }`))
	s.apply()

	s.replace("main.tf", "1.2.3", "2.0.0")
	s.replace("main.tf", `"one"`, `"two"`)
	s.apply()
	s.expectPageOf("1.2.3")
}
