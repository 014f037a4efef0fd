package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// A wave waits until the conditions of its objects hold, and the report uses the same rule.
func TestObjectsAreReadyWhenTheirConditionHolds(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", `
{apiVersion: v1, kind: ConfigMap, metadata: {name: gate,
  annotations: {terraform-provider-component/ready-when: "object.?data.?state.orValue('') == 'open'"}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: later, annotations: {terraform-provider-component/apply-order: "1"}}}
---
`+strings.Replace(podOfOthers, "theirs", "exporter", 1))
	s.component.ReadyWhen = component.Conditions{"Pod/*/exporter": "true", "ConfigMap/*/gate": "false"}
	s.component.ReadyTimeout = time.Second
	_, err := s.apply()
	r.wantError(err, "ConfigMap/NAMESPACE/gate", "the condition is not met yet: object.?data.?state.orValue('') == 'open'",
		"1 object of later waves was not applied yet")
	states := func() map[string]string {
		report, err := s.engine.Report(t.Context(), s.identity(), 0)
		r.must(err)
		states := map[string]string{}
		for _, about := range report.Objects {
			states[about.Key] = about.State
		}
		return states
	}
	id := r.place("ConfigMap/NAMESPACE/gate")
	if state := states()[id]; state != "InProgress" {
		t.Errorf("the report says %s", state)
	}

	s.component.ReadyTimeout = patience
	done := make(chan error)
	go func() {
		_, err := s.apply()
		done <- err
	}()
	r.eventually("the apply waits", func() bool { return r.header("c").Phase == "Processing" })
	r.edit("ConfigMap/gate", `{"data": {"state": "open"}}`)
	r.must(<-done)
	s.wantNothingToDo()
	r.compare(map[string]string{id: "Ready", r.place("ConfigMap/NAMESPACE/later"): "Ready", r.place("Pod/NAMESPACE/exporter"): "Ready"},
		states())
	s.mustDestroy()

	s.write(`{apiVersion: v1, kind: ConfigMap, ` +
		`metadata: {name: gate, annotations: {terraform-provider-component/ready-when: "objct.data.x == 1"}}}`)
	_, err = s.plan()
	r.wantError(err, "ConfigMap/NAMESPACE/gate", "terraform-provider-component/ready-when: column 1: undeclared reference to 'objct'")
}
