package acceptance

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// testedModule has a chart in two versions, which shows what it finds in the cluster. All its names and namespaces
// share a ClusterRole. An operator of the module, or a setup module, may bring a kind or an object that it asks for.
const testedModule = `
-- main.tf --
variable "name" { type = string }
variable "suffix" { type = string }
variable "chart" { type = string }
variable "level" { type = string }
variable "failure" { type = string }
variable "operator" { type = bool }

resource "component" "operator" {
  count     = var.operator ? 1 : 0
  name      = "operator"
  namespace = "NAMESPACE"
  source    = { directory = "./operator" }
}

resource "component" "app" {
  name       = var.name
  namespace  = "NAMESPACE${var.suffix}"
  source     = { helm_chart = { path = "./${var.chart}" } }
  values     = { level = var.level, failure = var.failure }
  depends_on = [component.operator]
}

output "result" {
  value = jsonencode({
    changes  = nonsensitive(component.app.changes)
    revision = component.app.revision
    objects  = nonsensitive(component.app.objects)
  })
}
-- operator/crd.yaml --
OWN-CRD
-- crd/main.tf --
resource "component" "crd" {
  name      = "crd"
  namespace = "NAMESPACE"
  source    = { files = { "crd.yaml" = file("${path.module}/crd.yaml") } }
}
-- crd/crd.yaml --
SETUP-CRD
-- object/main.tf --
resource "component" "object" {
  name      = "object"
  namespace = "NAMESPACE"
  source    = { files = { "map.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: of-setup}}" } }
}
-- first/Chart.yaml --
{apiVersion: v2, name: app, version: 1.0.0}
-- first/templates/all.yaml --
TEMPLATES
-- second/Chart.yaml --
{apiVersion: v2, name: app, version: 2.0.0}
-- second/templates/all.yaml --
TEMPLATES
-- second/templates/more.yaml --
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "{{ .Release.Name }}-cache"},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`

const testedTemplates = `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  level: "{{ .Values.level }}"
  version: "{{ .Chart.Version }}"
  hasOwnKind: '{{ .Capabilities.APIVersions.Has "own.GROUP/v1" }}'
  hasKindOfSetup: '{{ .Capabilities.APIVersions.Has "setup.GROUP/v1" }}'
  hasObjectOfSetup: '{{ not (empty (lookup "v1" "ConfigMap" "NAMESPACE" "of-setup")) }}'
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAMESPACE}, rules: []}
{{ if eq .Values.failure "in the plan" }}{{ fail "the chart refuses" }}{{ end }}
{{ if eq .Values.failure "in the apply" }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: last, annotations: {
  terraform-provider-component/apply-order: "1", terraform-provider-component/failed-when: "true"}}}
{{ end }}`

// writeTestedModule writes [testedModule]. The provider must be configured, because the setup modules get a copy.
func (s *story) writeTestedModule() {
	s.Helper()
	s.files(strings.NewReplacer(
		"TEMPLATES", testedTemplates,
		"OWN-CRD", strings.ReplaceAll(drawnCRD, "SELF", "own"),
		"SETUP-CRD", strings.ReplaceAll(drawnCRD, "SELF", "setup"),
	).Replace(testedModule))

	for _, setup := range setupModules {
		s.file(setup+"/provider.tf", string(contentOf(s.path, "provider.tf")))
	}
}

// setupModules are the folders of [testedModule] that a run can apply instead of the module.
var setupModules = []string{"crd", "object"}

// drawnRun is a run block of a test file.
type drawnRun struct {
	// setup is one of [setupModules], or empty for the module under test.
	setup string
	// command is "plan" or "apply".
	command string
	// The variables of the module under test.
	name, suffix, chart, level, failure string
	operator                            bool
}

// variables returns the run's variables as lines of HCL.
func (r drawnRun) variables() string {
	return fmt.Sprintf("name = %q\nsuffix = %q\nchart = %q\nlevel = %q\nfailure = %q\noperator = %t\n",
		r.name, r.suffix, r.chart, r.level, r.failure, r.operator)
}

// block returns the run as a test file has it.
func (r drawnRun) block(label string) string {
	if r.setup != "" {
		return fmt.Sprintf("run %q {\nmodule { source = \"./%s\" }\n}\n", label, r.setup)
	}
	return fmt.Sprintf("run %q {\ncommand = %s\nvariables {\n%s}\n}\n", label, r.command, r.variables())
}

// drawTestFiles returns the runs of one or two test files.
func drawTestFiles(seed uint64) [][]drawnRun {
	random := rand.New(rand.NewPCG(seed, 0))
	files := [][]drawnRun{drawTestFile(random, 3+random.IntN(3))}
	if random.IntN(2) == 0 {
		files = append(files, drawTestFile(random, 1+random.IntN(2)))
	}
	return files
}

// drawTestFile returns a number of runs of the module, each with one change at most, and setup modules between them.
func drawTestFile(random *rand.Rand, length int) []drawnRun {
	run := drawnRun{name: drawOneOf(random, "web", "api"), chart: "first", level: "info", operator: random.IntN(3) == 0}
	setups := random.Perm(len(setupModules))

	var runs []drawnRun
	for i := range length {
		if len(setups) > 0 && random.IntN(3) == 0 {
			runs = append(runs, drawnRun{setup: setupModules[setups[0]], command: "apply"})
			setups = setups[1:]
		}

		run.command = drawOneOf(random, "plan", "apply", "apply")
		switch drawOneOf(random, "nothing", "name", "namespace", "chart", "value") {
		case "name":
			run.name = otherOf(run.name, "web", "api")
		case "namespace":
			run.suffix = otherOf(run.suffix, "", "-b")
		case "chart":
			run.chart = otherOf(run.chart, "first", "second")
		case "value":
			run.level = otherOf(run.level, "info", "debug")
		}
		// Terraform skips the runs after a failed one, so only the last may fail.
		if i == length-1 {
			run.failure = drawOneOf(random, "", "", "in the plan", "in the apply")
		}
		runs = append(runs, run)
	}
	return runs
}

// otherOf returns the one of two values that is not the current one.
func otherOf(current, one, another string) string {
	if current == one {
		return another
	}
	return one
}
