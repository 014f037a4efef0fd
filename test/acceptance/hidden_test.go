package acceptance

import (
	"testing"
)

// Plans print neither a password among the values, nor the old side of a value that becomes sensitive.
func TestAccHiddenValues(t *testing.T) {
	s := newStory(t, "hidden")
	s.makeNamespace()
	s.file("manifests/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}")
	s.file("manifests/templates/config.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {{ toJson .Values }} }`)
	s.component(`values = { password = "old-Zq81xLw7", login = "Ws37dFg1", level = "chatty" }`, `set = [{ name = "token", value = "Hn55rTc3" }]`)
	s.apply()

	s.component(`values = { password = "new-Kp42mVb9", level = "silent" }`, `sensitive_values = yamlencode({ login = "Ws37dFg1" })`)
	s.expectSays(s.plan(), `.data.level: "chatty" -> "silent"`, ".data.password: (sensitive) -> (sensitive)",
		".data.token: (sensitive) -> (removed)", ".data.login: (sensitive) -> (sensitive, v1)")

	s.replace("provider.tf", "kubernetes {", "plan_details = \"fields\"\n  kubernetes {")
	s.expectSays(s.plan(), ".data.level: changed", ".data.token: removed")
	s.destroy()
}
