package engine_test

import (
	"strings"
	"testing"
)

// guardedLogin is a chart that, like those of Bitnami, refuses an upgrade without its Secret. It draws the
// password with the given pipeline.
func guardedLogin(password string) string {
	return `{{ $login := lookup "v1" "Secret" .Release.Namespace "login" }}
{{ if and .Release.IsUpgrade (not $login) }}{{ fail "PASSWORDS ERROR" }}{{ end }}
apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  password: {{ if $login }}{{ $login.data.password }}{{ else }}{{ ` + password + ` | b64enc }}{{ end }}
  host: {{ .Values.host | default "db" | b64enc }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: size}, data: {size: {{ required "set a size" .Values.size | quote }}}}`
}

// applyWith applies values in a run of its own, which has seen no lookup yet.
func (s *story) applyWith(values map[string]any) {
	s.Helper()
	s.component.Values = values
	s.anotherRun()
	s.mustApply()
	s.anotherRun()
	s.wantNothingToDo()
}

func TestDeletedSecretIsRestored(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		password, host string
		before, after  []string
	}{
		"the plan only repairs":           {password: "randAlphaNum 16", host: "db", before: []string{"1", "2"}, after: []string{"2", "3"}},
		"the first upgrade comes with it": {password: "randAlphaNum 16", host: "db", before: []string{"1"}, after: []string{"2"}},
		"the password is transformed":     {password: "randAlphaNum 16 | lower", host: "db", before: []string{"1", "2"}, after: []string{"2"}},
		"the user changes another key":    {password: "randAlphaNum 16", host: "other", before: []string{"1", "2"}, after: []string{"2"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", guardedLogin(test.password))
			for _, size := range test.before {
				s.applyWith(map[string]any{"size": size})
			}
			password := s.loginData("password")
			s.remove("Secret/login")
			for _, size := range test.after {
				s.applyWith(map[string]any{"size": size, "host": test.host})
				s.compare([]string{password, test.host}, []string{s.loginData("password"), s.loginData("host")})
			}
		})
	}
}

func TestDeletedSecretHidesNoMistakeAndCanBeRegenerated(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", guardedLogin("randAlphaNum 16"))
	s.applyWith(map[string]any{"size": "1"})
	s.applyWith(map[string]any{"size": "2"})
	password := s.loginData("password")
	s.remove("Secret/login")
	s.component.Values = map[string]any{}
	s.anotherRun()
	s.wantRefused("set a size")

	s.component.Regenerate = map[string]string{"Secret/*/login": "1"}
	s.applyWith(map[string]any{"size": "2"})
	s.compare(false, s.loginData("password") == password)
}

func TestAdviceForADeletedSecretThatTheRecordLacks(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		password string
		then     func(*story)
	}{
		"somebody has rotated the password": {"randAlphaNum 16", func(s *story) {
			s.edit("Secret/login", `{"stringData": {"password": "rotated-by-hand"}}`)
			s.applyWith(map[string]any{"size": "3"})
		}},
		"the first values had the password":       {".Values.password | default (randAlphaNum 16 | lower)", func(*story) {}},
		"the first values had part of a password": {`printf "pw-%s" .Values.password`, func(*story) {}},
		"the record is deleted, too":              {"randAlphaNum 16", func(s *story) { s.remove("Secret/component.c") }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", guardedLogin(test.password))
			s.applyWith(map[string]any{"size": "1", "password": "given-once"})
			s.applyWith(map[string]any{"size": "2"})
			test.then(s)
			password := s.loginData("password")
			s.remove("Secret/login")
			s.anotherRun()
			_, err := s.plan()
			s.wantError(err, "A deleted Secret cannot be restored: Secret/NAMESPACE/login")
			if said := full(err); strings.Contains(said, "render_at_apply") || strings.Contains(said, password) {
				t.Errorf("the error says too much:\n%s", said)
			}
			s.runAdvised(strings.NewReplacer("password=VALUE", "password="+password, "host=VALUE", "host=db").Replace(full(err)))
			s.applyWith(s.component.Values)
			s.compare(password, s.loginData("password"))
		})
	}
}
