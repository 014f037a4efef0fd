package acceptance

import "testing"

const markedLogin = "Ws37dFg1"

// withMarkedLogin applies a chart whose values have a sensitive variable. The chart's Job fails with the value "fails".
func withMarkedLogin(t *testing.T, name string, more ...string) *story {
	s := newStory(t, name)
	s.files(minimalChart + `
-- chart/templates/app.yaml --
{apiVersion: v1, kind: Secret, metadata: {name: config}, stringData: {login: "{{ .Values.login }}"}}
{{- if .Values.fails }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: added}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: added}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: fails, annotations: {terraform-provider-component/apply-order: "1"}}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: {cluster.test/fail: exit}}
    spec: {restartPolicy: Never, containers: [{name: c, image: app}]}
{{- end }}
`)
	s.file("login.tf", "variable \"login\" {\n  default   = \""+markedLogin+"\"\n  sensitive = true\n}\n")
	s.chart(append(more, `values = { login = var.login }`)...)
	s.apply()
	return s
}

const movedLogin = `sensitive_values = yamlencode({ login = var.login })`

func TestAccAnUpdateThatFailsEarlyKeepsItsMarks(t *testing.T) {
	s := withMarkedLogin(t, "early")
	s.chart(`ready_timeout = "1s"`, "values_from {", `kind = "Secret"`, `name = "later"`, "}")
	s.expectSays(s.applyFails(), "does not exist")
	s.expectNoLeak("the next plan", s.plan(), markedLogin)

	s.chart(`values = { login = var.login }`)
	s.expectEmptyPlan()
}

func TestAccAnIncompleteRollbackKeepsItsMarks(t *testing.T) {
	const rollsBack = `on_not_ready = "rollback"`
	s := withMarkedLogin(t, "incomplete", rollsBack)
	s.chart(rollsBack, `values = { fails = true }`, movedLogin)
	s.expectSays(s.applyFails(), "was rolled back", "PersistentVolumeClaim/NAMESPACE/added stays")
	s.expectGone("ConfigMap/NAMESPACE/added")
	again := s.plan()
	s.expectSays(again, "ConfigMap/NAMESPACE/added")
	s.expectNoLeak("the next plan", again, markedLogin)

	// Only the record knows of the PVC that the rollback has left.
	s.chart(rollsBack, `values = { login = var.login }`)
	s.expectSays(s.apply(), "PersistentVolumeClaim/NAMESPACE/added")
	s.expectEmptyPlan()
}

func TestAccAnUpdateThatHasWrittenStoresItsArguments(t *testing.T) {
	s := withMarkedLogin(t, "written")
	s.chart(`values = { fails = true }`, movedLogin)
	s.applyFails()
	s.expectExists("ConfigMap/NAMESPACE/added")
	again := s.plan()
	s.expectOmits(again, "sensitive_values")
	s.expectNoLeak("the next plan", again, markedLogin)
}

func TestAccAFailedDestroyKeepsItsMarks(t *testing.T) {
	s := withMarkedLogin(t, "held", `ready_timeout = "2s"`)
	s.held("Secret/NAMESPACE/config", "example.com/hold")
	s.expectSays(s.terraform(1, "destroy", "-auto-approve", "-no-color"), "example.com/hold")
	stored := s.terraform(0, "show", "-no-color")
	s.expectSays(stored, `resource "component" "web"`)
	s.expectNoLeak("terraform show", stored, markedLogin)

	s.held("Secret/NAMESPACE/config")
	s.destroy()
}
