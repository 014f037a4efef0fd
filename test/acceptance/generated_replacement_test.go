package acceptance

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// chartThatLooksUpItsPassword names its Secret after the release.
const chartThatLooksUpItsPassword = minimalChart + `
-- chart/templates/login.yaml --
{{- $login := lookup "v1" "Secret" .Release.Namespace .Release.Name }}
apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }}}
data:
  password: {{ if $login }}{{ $login.data.password }}{{ else }}{{ randAlphaNum 20 | b64enc }}{{ end }}
`

// A replacement gives a volume no other password, even if the Secret is missing.
func TestAccReplacementWithAGeneratedPassword(t *testing.T) {
	const login = "Secret/NAMESPACE/web"
	s := newStory(t, "replacedlogin")
	s.files(chartThatLooksUpItsPassword)
	s.file("chart/templates/data.yaml", `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	s.chart()
	s.apply()
	password := s.field(login, "data", "password")

	s.delete(login)
	s.terraform(0, "taint", "-no-color", "component.web")
	s.expectSays(s.applyFails(), "A replacement could lose a generated password", login, "terraform untaint")
	s.terraform(0, "untaint", "-no-color", "component.web")
	s.apply()
	if diff := cmp.Diff(password, s.field(login, "data", "password")); diff != "" {
		t.Errorf("the password has changed: %s", diff)
	}

	// The deletion of a deposed instance comes after the create, so it has no password to pass on.
	s.delete(login)
	s.replace("chart/templates/data.yaml", "name: data", "name: other")
	s.chart(createFirst)
	s.replace("main.tf", `name      = "web"`, `name      = "renamed"`)
	s.apply()
	s.expectGone("Secret/NAMESPACE/component.web")
}
