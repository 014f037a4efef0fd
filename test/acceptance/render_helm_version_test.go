package acceptance

import "testing"

// chartThatNamesItsHelm prints "v3" or "v4".
const chartThatNamesItsHelm = `
-- chart/Chart.yaml --
{apiVersion: v2, name: web, version: 1.0.0}
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: app}
data: {helm: "{{ substr 0 2 .Capabilities.HelmVersion.Version }}", step: "{{ .Values.step }}"}
`

func (s *story) expectHelm(want string) {
	s.Helper()
	s.expectPrinted(want, "ConfigMap/NAMESPACE/app", "data", "helm")
}

func (s *story) importRelease(helm string) {
	s.Helper()
	s.files(chartThatNamesItsHelm)
	s.helmCLI(helm, "install web ./chart --create-namespace --disable-openapi-validation")
	s.chart()
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("helm:NAMESPACE/web"))
}

// A release of Helm 3 stores no version, like a component from the time when Helm 3 was the default.
func TestAccComponentStaysOnHelm3(t *testing.T) {
	s := newStory(t, "helm3")
	s.importRelease("helm3")
	s.apply()
	s.expectHelm("v3")

	s.delete("Secret/NAMESPACE/component.web")
	s.chart(`values = { step = 2 }`)
	s.expectOmits(s.apply(), "helm_version")
	s.expectHelm("v3")

	// Each of these deletes the record before Terraform repeats the plan.
	s.apply("-replace=component.web")
	s.expectHelm("v3")
	s.terraform(0, "taint", "-no-color", "component.web")
	s.apply()
	s.expectHelm("v3")
	s.replace("main.tf", `name      = "web"`, `name      = "shop"`)
	s.apply()
	s.expectHelm("v3")

	s.replace("main.tf", "values =", "helm_version = 4\n  values =")
	s.apply()
	s.expectHelm("v4")
	s.replace("main.tf", "helm_version = 4\n", "")
	s.expectEmptyPlan()
}

func TestAccTakeoverFromHelm4GetsHelm4(t *testing.T) {
	s := newStory(t, "helm4")
	s.importRelease("helm4")
	s.apply()
	s.expectHelm("v4")
}

func TestAccNewChartGetsHelm4(t *testing.T) {
	s := newStory(t, "helm-new")
	s.files(chartThatNamesItsHelm)
	s.chart()
	s.file("render.tf", `
data "component_render" "web" {
  name      = "web"
  namespace = "NAMESPACE"
  source    = { helm_chart = { path = "./chart" } }
}
output "rendered" { value = jsondecode(one(values(data.component_render.web.objects))).data.helm }`)
	s.expectSays(s.apply(), "+ helm_version = 4", `rendered = "v4"`)
	s.expectHelm("v4")

	s.terraform(0, "state", "rm", "component.web")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	s.expectEmptyPlan()
}

func TestAccCreateKeepsTheHelmOfTheRecordThatItFinds(t *testing.T) {
	s := newStory(t, "helm-resumed")
	s.files(chartThatNamesItsHelm)
	s.chart("helm_version = 3", `ready_when = { "ConfigMap/*/*" = "false" }`, `ready_timeout = "1s"`)
	s.applyFails()

	// Terraform has no state of a killed create.
	s.removeFile("terraform.tfstate")
	const createsFirst = "adoption_policy = \"Always\"\n  lifecycle { create_before_destroy = true }"
	s.chart(createsFirst)
	s.apply()
	s.expectHelm("v3")

	s.apply("-replace=component.web")
	s.expectHelm("v3")
}

// Only Helm 4 reads the second document of the values.
func TestAccSourceWithoutChartKeepsItsHelmUnprinted(t *testing.T) {
	s := newStory(t, "helm-plain")
	const source = `source = { files = { "app.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {step: '{{ .step }}'}}" } }`
	s.file("main.tf", webComponent(source, `values = "step: first\n---\nstep: ${terraform_data.step.output}"`))
	s.file("step.tf", `resource "terraform_data" "step" { input = "second" }`)
	s.expectOmits(s.apply(), "helm_version")
	s.expectPrinted("second", "ConfigMap/NAMESPACE/app", "data", "step")

	s.terraform(0, "state", "rm", "component.web")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	s.expectEmptyPlan()
	s.expectOmits(s.terraform(0, "state", "show", "-no-color", "component.web"), "helm_version")

	// The source becomes a chart, so the next refresh shows its version.
	s.files(chartThatNamesItsHelm)
	s.chart()
	s.apply()
	s.expectHelm("v4")
	s.terraform(0, "refresh", "-no-color", "-input=false")
	s.expectSays(s.terraform(0, "state", "show", "-no-color", "component.web"), "helm_version = 4")
}
