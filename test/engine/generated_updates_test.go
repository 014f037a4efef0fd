package engine_test

import (
	"strings"
	"testing"
)

const workloadWithKey = `{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: Zq81-hunter2-Xw}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}, annotations: {a: b}},
    spec: {containers: [{name: web, image: "registry.example/web:1", env: [{name: SEED, value: "drawn-before"}]}]}}}}
`

func TestAGeneratedValueHidesOnlyItsField(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartOf("app", workloadWithKey)
	s.mustApply()
	texts := func() string {
		beginRun(s)
		v := s.mustPlan().Preview
		details, knowsDetails := v.Details(false)
		overview, knowsOverview := v.Overview()
		s.compare(true, knowsDetails && knowsOverview)
		return details + overview + reportData(v)
	}
	planAfter := func(edits ...string) string {
		s.writeTemplate(strings.NewReplacer(append(edits, "drawn-before", "drawn-{{ randAlpha 20 }}")...).Replace(workloadWithKey))
		said := texts()
		s.compare(said, texts())
		s.wantOmits(said, "drawn-", "hunter2")
		return said
	}
	s.wantSays(planAfter(), "env[SEED].value: (sensitive) -> (sensitive, generated at apply)", "Restarts: Deployment web, possibly 1 pod: env")
	s.wantSays(planAfter("web:1", "web:2", "replicas: 1", "replicas: 3"),
		".spec.replicas: 1 -> 3", "registry.example/web 1 -> 2; restarts 1 pod", "replicas 1 -> 3")
	s.wantSays(planAfter("env: [", "env: [{name: FIRST, value: one}, "), `{"name":"FIRST","value":"one"}`)

	// A former password moves into the workload.
	s.wantSays(planAfter("Zq81-hunter2-Xw", "{{ randAlpha 21 }}", "{a: b}", "{a: Zq81-hunter2-Xw}"), "annotations.a: (sensitive) -> (sensitive)")

	// No mask can stand for a generated key.
	s.wantSays(planAfter("{a: b}", "{drawn-{{ randAlpha 9 }}: b}"), "Known after apply: Deployment web")
}
