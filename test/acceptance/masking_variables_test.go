package acceptance

import "testing"

const chartWithADefaultPassword = `
-- chart/Chart.yaml --
{apiVersion: v2, name: web, version: 1.0.0}
-- chart/values.yaml --
password: hunter2-default
-- chart/templates/settings.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  login: {{ .Values.password | quote }}
  start.sh: "login {{ .Values.password }}\nshop migrate\n"
`

func TestAccAVariableDoesNotUncoverTheDefaultPassword(t *testing.T) {
	s := newStory(t, "variable")
	s.files(chartWithADefaultPassword)
	s.chart()
	s.apply()
	expectHidden := func() {
		t.Helper()
		s.expectOmits(s.report(0), "hunter2")
		said := s.apply()
		s.expectSays(said, ".data.login: changes with values.password")
		s.expectOmits(said, "hunter2")
	}
	s.chart(`values = { password = "$(PASSWORD)" }`)
	expectHidden()

	s.replace("chart/templates/settings.yaml", `}}\nshop`, `}} --fast\nshop`)
	s.expectSays(s.apply(), "+ login (from values.password) --fast")

	s.chart()
	expectHidden()
}

func TestAccASensitiveVariableInValuesIsNotPrinted(t *testing.T) {
	const secret = "Ws37dFg1"
	s := newStory(t, "printed")
	s.files(minimalChart)
	s.file("chart/templates/app.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {{ toJson .Values }} }`)
	s.file("login.tf", "variable \"login\" {\n  default   = \""+secret+"\"\n  sensitive = true\n}\n")
	s.chart(`values = { level = "info" }`)
	s.apply()

	s.chart(`values = { level = "info", login = var.login }`)
	said := s.plan()
	s.expectSays(said, ".data.login: (none) -> (from values.login)")
	s.expectNoLeak("the plan", said, secret)

	s.chart(`values = { level = "info" }`, `sensitive_values = yamlencode({ login = var.login })`)
	s.expectNoLeak("the plan", s.plan(), secret)
}
