package acceptance

import "testing"

// These stories check the statements of the guide "Common surprises" that no story of another topic has.

func TestAccASensitiveVariableInValuesIsPrinted(t *testing.T) {
	const secret = "Ws37dFg1"
	s := newStory(t, "printed")
	s.files(minimalChart)
	s.file("chart/templates/app.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {{ toJson .Values }} }`)
	s.file("login.tf", "variable \"login\" {\n  default   = \""+secret+"\"\n  sensitive = true\n}\n")
	s.chart(`values = { level = "info" }`)
	s.apply()

	s.chart(`values = { level = "info", login = var.login }`)
	s.expectSays(s.plan(), secret)

	s.chart(`values = { level = "info" }`, `sensitive_values = yamlencode({ login = var.login })`)
	s.expectNoLeak("the plan", s.plan(), secret)
}

func TestAccIgnoreChangesKeepsNoManualEdit(t *testing.T) {
	s := newStory(t, "ignore-all")
	s.files(oneMap)
	s.component("lifecycle {\n    ignore_changes = all\n  }")
	s.apply()

	s.set(oneMapID, "edited", "data", "owner")
	s.apply()
	if owner := s.field(oneMapID, "data", "owner"); owner != "first" {
		t.Errorf("the apply has left the value %v", owner)
	}
}
