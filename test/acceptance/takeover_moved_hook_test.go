package acceptance

import "testing"

// migratingChart has a migration that Helm leaves behind. It fails with the tag "broken".
const migratingChart = `
-- chart/Chart.yaml --
{apiVersion: v2, name: web, version: 1.0.0}
-- chart/values.yaml --
{tag: 1, password: ""}
-- chart/templates/web.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example/web:{{ .Values.tag }}"}]}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: "{{ .Values.password | default (randAlphaNum 16) }}"}}
-- chart/templates/migrate.yaml --
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec:
  backoffLimit: 0
  template:
    {{ if eq (toString .Values.tag) "broken" }}metadata: {annotations: {cluster.test/fail: exit}}{{ end }}
    spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example/migrate:{{ .Values.tag }}"}]}
`

// The Helm provider still manages the fields of the Job when the component runs the hook for the first time.
func TestAccChangedHookRunsAfterAMove(t *testing.T) {
	s := newStory(t, "movedhook")
	s.files(migratingChart)
	s.helmRelease()
	s.terraform(0, approved...)
	values := s.running()

	s.chart()
	s.file("moved.tf", movedRelease)
	said := s.apply()
	s.expectSays(said, "Overview: 3 to take over")
	s.expectOmits(said, "Deployment.apps/NAMESPACE/web", "Secret/NAMESPACE/login")
	s.expectChanged("the move", values)

	s.chart(`values = { tag = 2 }`)
	s.expectOmits(s.apply(), "Warning")
	s.expectChanged("the upgrade", values, "Deployment.apps/web.spec.containers[0].image", "Job.batch/migrate")
}
