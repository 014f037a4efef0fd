package preview

import (
	"strings"
	"testing"
)

func TestWhenAGuessedSecretHidesOnlyItsLine(t *testing.T) {
	file := func(host, password, token string) fileState {
		return fileState{lines: []string{"host: " + host, "login: " + password, "as " + token}, passwords: []any{password}, token: token}
	}
	for name, test := range map[string]struct {
		edit  func(p *Preview)
		shown bool
	}{
		"all old and new secrets are known": {func(*Preview) {}, true},
		"another object has drifted":        {func(p *Preview) { p.Baseline.Prior.Changes[loginKey] = "drifted: .type" }, true},
		"the file has drifted":              {func(p *Preview) { p.Baseline.Prior.Changes[fileKey] = "drifted: .data.file" }, false},
		"a replaced object has drifted":     {func(p *Preview) { p.Baseline.Prior.Changes[fileKey+"-5f7b9"] = "drifted: .data" }, false},
		"the last apply has failed":         {func(p *Preview) { p.Baseline.Prior.Status = "Error" }, false},
		"the user declares the password":    {func(p *Preview) { p.Component.Hidden.Texts.AddChoices("hunter1") }, false},
		"the new Secret is unknown":         {func(p *Preview) { p.Planned.UnknownContent = map[string]bool{loginKey: true} }, false},
		"the former token is unknown":       {func(p *Preview) { p.Baseline.Prior.Private.MaskedValues = nil }, false},
		"the token has drifted":             {func(p *Preview) { p.Baseline.Prior.Objects[loginKey] = `{"data":{"token":"(sensitive, drifted)"}}` }, false},
	} {
		u := fileUpdate{before: file("replica", "hunter1", "hunter2"), after: file("primary", "hunter3", "hunter4"), refreshed: true}
		p := u.preview()
		test.edit(&p)
		p.Component.Hidden.Own = p.OwnSecrets()
		printed := u.printed(t, p)
		for _, text := range []string{printed["details"], printed["report"]} {
			if strings.Contains(text, "hunter") || strings.Contains(text, "host: primary") != test.shown {
				t.Errorf("%s:\n%s", name, text)
			}
		}
	}
}

func TestAPasswordThatWasTypedOverAVariableIsHidden(t *testing.T) {
	file := func(lines ...string) fileState { return fileState{lines: lines, passwords: []any{"$(NAME)"}} }
	inSecret := func(line string) fileState { return fileState{lines: []string{line}, token: "$(NAME)"} }
	for _, u := range []fileUpdate{
		{before: file("hunter2"), after: file("$(NAME)"), drifted: true},
		{before: inSecret("hunter2"), after: inSecret("$(NAME)"), drifted: true},
		{before: file("a", "login hunter2"), after: file("b", "login $(NAME)"), drifted: true, inList: true},
	} {
		for place, text := range u.printed(t, u.preview()) {
			if strings.Contains(text, "hunter2") {
				t.Errorf("the %s has the password:\n%s", place, text)
			}
		}
	}
	u := fileUpdate{before: file("replica as $(NAME)"), after: file("primary as $(NAME)")}
	p := u.preview()
	p.Planned.UnknownContent = map[string]bool{loginKey: true}
	printed := u.printed(t, p)
	for _, place := range []string{"details", "report"} {
		if !strings.Contains(printed[place], "primary as $(NAME)") {
			t.Errorf("without drift, the variable hides a change in the %s:\n%s", place, printed[place])
		}
	}
}

func TestAValueOfOnlyTheLiveSecretIsHiddenBesideAKnownOne(t *testing.T) {
	file := func(host string) fileState {
		return fileState{lines: []string{"as hunter1", host, "with hunter2"}, token: "hunter1"}
	}
	u := fileUpdate{before: file("replica"), after: file("primary"), refreshed: true, onlyLive: "hunter2"}
	withoutLines := u.preview()
	withoutLines.Baseline.Prior.Private.SecretFields[fileKey] = []string{"/data/file"}
	withoutLines.Component.Hidden.Own = withoutLines.OwnSecrets()
	for _, p := range []Preview{u.preview(), withoutLines} {
		for place, text := range u.printed(t, p) {
			if strings.Contains(text, "hunter") {
				t.Errorf("the %s has a secret:\n%s", place, text)
			}
		}
	}
}
