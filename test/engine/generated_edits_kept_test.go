package engine_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestThePlanSaysWhenAChartKeepsAnEditedSecret(t *testing.T) {
	t.Parallel()
	const title, plain, encoded = "will keep secret values", "changed-1", "Y2hhbmdlZC0x"
	for name, content := range map[string]string{
		"data":       `data: {user: YWRtaW4=, password: "{{ $password }}"}`,
		"stringData": `stringData: {user: admin, password: "{{ $password | b64dec }}"}`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.chartStory("c", `
{{- $password := dig "data" "password" (randAlphaNum 20 | b64enc) (lookup "v1" "Secret" .Release.Namespace "login") }}
{apiVersion: v1, kind: Secret, metadata: {name: login}, `+content+`}`)
			s.mustApply()
			set := func(key, value string) {
				r.edit("Secret/login", fmt.Sprintf(`{"data": {%q: %q}}`, key, value))
				s.engine = r.newEngine(r.options, nil) // Lookups are answered once in a run.
			}
			former := fmt.Sprint(r.field("Secret/login", "data.password"))
			set("password", encoded)
			s.wantSays(s.planWarnings(), title, "restore the former values")
			set("password", former)
			s.wantNothingToDo()

			set("user", encoded)
			r.compare(false, strings.Contains(s.planWarnings(), title))
			set("password", encoded)
			s.wantSays(s.planWarnings(), title, "Secret/NAMESPACE/login   .data.password\n")
			if said := s.planWarnings(); strings.Contains(said, plain) || strings.Contains(said, encoded) {
				t.Errorf("the plan prints the value:\n%s", said)
			}
			s.mustApply()
			r.wantFields(map[string]any{"Secret/login data.password": encoded, "Secret/login data.user": "YWRtaW4="})
			s.wantNoWarning()
		})
	}
}
