package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const (
	recreatedMetadata = "annotations: {terraform-provider-component/update-policy: recreate}"
	// jobWithPassword runs again whenever an apply writes it.
	jobWithPassword = `---
{apiVersion: batch/v1, kind: Job, metadata: {name: load, ` + recreatedMetadata + `}, spec: {template: {spec: {restartPolicy: Never,
  containers: [{name: c, image: app, env: [{name: LOGIN, value: "db://app:{{ .Values.password }}@db"}]}]}}}}
`
	mapWithPassword = `---
{apiVersion: v1, kind: ConfigMap, metadata: {name: x, ` + recreatedMetadata + `}, data: {k: "{{ .Values.password }}"}}
`
)

func TestAMaskThatComesOrGoesWritesNoObject(t *testing.T) {
	t.Parallel()
	const password = "correct4horse7battery"
	values := map[string]any{"password": password}
	claim := "---\n" + claimNamed("data, labels: {login: '{{ .Values.password }}'}, "+recreatedMetadata)
	s := newRig(t).chartStory("c", jobWithPassword+mapWithPassword+claim)
	s.component.Values = values
	s.mustApply()

	wantOnlyNewState := func() {
		s.Helper()
		planned := s.mustPlan()
		details, _ := planned.Preview.Details(false)
		s.compare(false, planned.NothingToDo)
		s.compare(s.prior.Changes, planned.Preview.Planned.Changes)
		s.compare("", details+text(planned.Checked.Warnings))
		s.compare("", s.createdDuring(func() { s.mustApply() }))
	}

	s.component.Values = nil
	s.component.Sensitive = values
	wantOnlyNewState()
	s.wantOmits(canonical(s.prior.Objects)+canonical(s.record()), password)

	s.edit("ConfigMap/x", `{"data": {"k": "edited-by-hand"}}`)
	s.wantSays(s.plannedDetails(), "(sensitive, drifted)")
	s.compare("x", s.createdDuring(func() { s.mustApply() }))
	s.wantFields(map[string]any{"ConfigMap/x data.k": password})

	s.component.Values = values
	s.component.Sensitive = nil
	wantOnlyNewState()
	s.wantSays(canonical(s.prior.Objects), password)
}

func TestANewMaskRemovesNoHotfix(t *testing.T) {
	t.Parallel()
	values := map[string]any{"password": "correct4horse7battery"}
	s := newRig(t).chartStory("c", mapWithPassword)
	s.component.Values = values
	s.mustApply()
	s.edit("ConfigMap/x", `{"data": {"hotfix": "on"}}`)

	s.component.Values = nil
	s.component.Sensitive = values
	s.compare(s.prior.Changes, s.mustPlan().Preview.Planned.Changes)
	s.mustApply()
	s.wantFields(map[string]any{"ConfigMap/x data.hotfix": "on"})
}

func TestANewMaskHidesNoOtherReasonForAWrite(t *testing.T) {
	t.Parallel()
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, " + recreatedMetadata + "}, " +
		"data: {k: '{{ .Values.password }}', token: '{{ .Values.token }}'}}"
	for name, change := range map[string]func(s *story){
		"another value":     func(s *story) { s.component.Values = map[string]any{"password": "another-one"} },
		"drift":             func(s *story) { s.edit("ConfigMap/x", `{"data": {"k": "edited-by-hand"}}`) },
		"a drifted mask":    func(s *story) { s.edit("ConfigMap/x", `{"data": {"token": "edited-by-hand"}}`) },
		"a raised revision": func(s *story) { s.component.WriteOnlyRevision++ },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", manifest)
			s.component.Values = map[string]any{"password": "correct4horse"}
			s.component.WriteOnly = map[string]any{"token": "heron-4711"}
			s.component.WriteOnlyRevision = 1
			s.mustApply()

			s.component.SensitiveFields = component.FieldPaths{"*": {"/data/k"}}
			change(s)
			s.compare("x", s.createdDuring(func() { s.mustApply() }))
		})
	}
}

func TestANewMaskHidesNoStopOrStart(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", strings.Replace(deploymentOf("web", ""), "replicas: 0", "replicas: 1", 1))
	s.mustApply()

	s.component.SensitiveFields = component.FieldPaths{"*": {"/spec/replicas"}}
	s.switchTo(component.StatusStopped)
	s.wantFields(map[string]any{"Deployment.apps/web spec.replicas": int64(0)})

	s.component.SensitiveFields = nil
	s.switchTo(component.StatusReady)
	s.wantFields(map[string]any{"Deployment.apps/web spec.replicas": int64(1)})
}

// YAML reads false and off as the same boolean, so the digest of the object stays.
func TestANewMaskHidesNoRespelledVariable(t *testing.T) {
	t.Parallel()
	for name, masked := range map[string]string{"on the variable": "/data/k", "beside it": "/data/other"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata:\n  other: text\n  k: ${FLAG}\n")
			s.component.PostBuild = &component.PostBuild{Substitute: map[string]string{"FLAG": "false"}}
			s.mustApply()

			s.component.PostBuild = &component.PostBuild{Substitute: map[string]string{"FLAG": "off"}}
			s.component.SensitiveFields = component.FieldPaths{"*": {masked}}
			s.mustApply()
			s.wantFields(map[string]any{"ConfigMap/x data.k": "off"})
		})
	}
}
