package engine_test

import (
	"strings"
	"testing"
)

func TestAWithheldTextNamesItsPassword(t *testing.T) {
	t.Parallel()
	const (
		password = "hunter2-Zq9x"
		secret   = "---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: " + password + "}}"
	)
	for name, c := range map[string]struct{ line, beside, want string }{
		"a sample":       {line: "# adminPassword: " + password, want: "because adminPassword in line 2 looks like a password"},
		"a URL":          {line: "url: redis://:" + password + "@cache", want: "because a value in line 2 looks"},
		"a known secret": {line: "adminPassword: " + password, beside: secret, want: "because a value in line 2 looks"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", withLongFile("replicas: 1\n"+c.line)+c.beside)
			s.mustApply()
			s.write(withLongFile("replicas: 2\n"+c.line) + c.beside)
			details := s.unrefreshedDetails()
			s.wantSays(details, c.want)
			if strings.Contains(details, "hunter") || strings.Contains(details, "replicas") {
				t.Errorf("the plan shows the text:\n%s", details)
			}
			s.component.Hidden.AllValues = true
			s.compare(false, strings.Contains(s.unrefreshedDetails(), "in line"))
			s.component.Hidden.AllValues = false

			s.write(withLongFile("replicas: 2") + c.beside)
			s.mustApply()
			s.write(withLongFile("replicas: 3") + c.beside)
			s.wantSays(s.unrefreshedDetails(), "+ replicas: 3")
		})
	}
}
