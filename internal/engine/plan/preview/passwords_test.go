package preview

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAPasswordHidesOnlyItsLine(t *testing.T) {
	file := func(host, password, token string) fileState {
		return fileState{lines: []string{"host: " + host, "login: " + password, "as " + token}, passwords: []any{password}, token: token}
	}
	for name, edit := range map[string]func(p *Preview){
		"nothing else has happened":      func(*Preview) {},
		"the file has drifted":           func(p *Preview) { p.Baseline.Prior.Changes[fileKey] = "drifted: .data.file" },
		"the last apply has failed":      func(p *Preview) { p.Baseline.Prior.Status = "Error" },
		"the user declares the password": func(p *Preview) { p.Component.Hidden.Passwords.AddChoices("hunter1") },
		"the new Secret is unknown":      func(p *Preview) { p.Planned.UnknownContent = map[string]bool{loginKey: true} },
		"the token has drifted":          func(p *Preview) { p.Baseline.Prior.Objects[loginKey] = `{"data":{"token":"(sensitive, drifted)"}}` },
	} {
		for _, refreshed := range []bool{false, true} {
			u := fileUpdate{before: file("replica", "hunter1", "hunter2"), after: file("primary", "hunter3", "hunter4")}
			u.refreshed = refreshed
			u.inSource = true
			p := u.preview()
			edit(&p)
			printed := u.printed(t, p.WithPrivacy(""))
			for place, text := range printed {
				if strings.Contains(text, "hunter") || !strings.Contains(printed["details"], "host: primary") {
					t.Errorf("%s, in the %s:\n%s", name, place, text)
				}
			}
		}
	}
}

// Without a refresh, only private state tells that the former word was a password.
func TestAFormerPasswordOfOneWordIsHidden(t *testing.T) {
	objects := func(host string) map[string]string {
		return map[string]string{fileKey: `{"spec":{"host":"` + host + `"}}`}
	}
	var u fileUpdate
	prior := &record.Prior{State: record.State{Objects: objects("sesame"), Status: component.StatusReady}}
	details := func() string {
		p := u.rendering(fileState{}, prior)
		p.Planned.Objects = objects("database")
		text, _ := p.WithPrivacy("").Details(false)
		return text
	}

	if got := details(); !strings.Contains(got, "sesame") {
		t.Errorf("an ordinary word is hidden:\n%s", got)
	}
	prior.Private.SecretFields = u.rendering(fileState{token: "sesame"}, nil).Privacy().FieldsToStore(prior.Objects)
	if got := details(); strings.Contains(got, "sesame") {
		t.Errorf("the password is printed:\n%s", got)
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
		u.inSource = true
		for place, text := range u.printed(t, u.preview()) {
			if strings.Contains(text, "hunter2") {
				t.Errorf("the %s has the password:\n%s", place, text)
			}
		}
	}
	u := fileUpdate{before: file("replica as $(NAME)"), after: file("primary as $(NAME)")}
	for _, place := range []string{"details", "report"} {
		if got := u.printed(t, u.preview())[place]; !strings.Contains(got, "primary as ") {
			t.Errorf("without drift, the variable hides a change in the %s:\n%s", place, got)
		}
	}
}

func TestAValueOfOnlyTheLiveSecretIsHiddenBesideAKnownOne(t *testing.T) {
	file := func(host string) fileState {
		return fileState{lines: []string{"as hunter1", host, "with hunter2"}, token: "hunter1"}
	}
	u := fileUpdate{before: file("replica"), after: file("primary"), refreshed: true, onlyLive: "hunter2"}
	pasted := fileUpdate{before: fileState{lines: []string{"with hunter2"}}, after: fileState{lines: []string{"with one"}}}
	pasted.drifted, pasted.refreshed, pasted.onlyLive = true, true, "hunter2"
	for _, u := range []fileUpdate{u, pasted} {
		for place, text := range u.printed(t, u.preview()) {
			if strings.Contains(text, "hunter") {
				t.Errorf("the %s has a secret:\n%s", place, text)
			}
		}
	}
}
