package refresh

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichFieldsRepeatALiveSecret(t *testing.T) {
	const password = "Zq9-x7Tk2-Lm4"
	for name, c := range map[string]struct {
		secret, shown string
		want          []string
	}{
		"no field has it":             {password, `{"a":"plain"}`, nil},
		"a URL has it":                {password, `{"a":"plain","b":"db://app:` + password + `@db"}`, []string{"/b"}},
		"two arguments have it":       {password, `{"b":"` + password + `","a":["x","` + password + `"]}`, []string{"/a/1", "/b"}},
		"a line of a script has it":   {password, `{"a":"set -e\nlogin ` + password + `\n"}`, []string{"/a"}},
		"it is the component's name":  {"shop", `{"a":"shop"}`, nil},
		"its field is masked already": {password, `{"a":"(sensitive, ` + password + `)"}`, nil},
	} {
		secret := testinput.Object(login, "data: {password: "+base64.StdEncoding.EncodeToString([]byte(c.secret))+"}")
		r := refresherOf(itemOf(login), itemOf(settings))
		got := fields.WithPasswords(map[string]string{settings: c.shown}, r.noteSecrets(liveOf(secret)), nil)
		if diff := cmp.Diff(c.want, got[settings]); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if message := r.in.Access.Clean("it says " + c.secret); strings.Contains(message, c.secret) == (c.secret == password) {
			t.Errorf("%s: a message is %q", name, message)
		}
	}
}

func TestARefreshTakesPasswordsOutOfThePublicWords(t *testing.T) {
	r := refresherOf(itemOf(login))
	r.in.Prior.Private.PublicWords = "hunter2 info"
	secret := testinput.Object(login)
	secret.Object["data"] = map[string]any{"password": "aHVudGVyMg=="}

	r.noteSecrets(liveOf(secret))
	if r.result.PublicWords != "info" {
		t.Errorf("the public words are %q", r.result.PublicWords)
	}
}
