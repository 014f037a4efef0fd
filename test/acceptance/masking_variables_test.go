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
		s.expectSays(said, ".data.login: (sensitive) -> (sensitive)")
		s.expectOmits(said, "hunter2")
	}
	s.chart(`values = { password = "$(PASSWORD)" }`)
	expectHidden()

	s.replace("chart/templates/settings.yaml", `}}\nshop`, `}} --fast\nshop`)
	s.expectSays(s.apply(), "login $(PASSWORD) --fast")

	s.chart()
	expectHidden()
}
