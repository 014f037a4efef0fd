package refresh

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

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
		"a line of a script has it":   {password, `{"a":"set -e\nlogin ` + password + `\n"}`, []string{"/a", "/a/1"}},
		"it is the component's name":  {"shop", `{"a":"shop"}`, nil},
		"its field is masked already": {password, `{"a":"(sensitive, ` + password + `)"}`, nil},
	} {
		secret := testinput.Object(login, "data: {password: "+base64.StdEncoding.EncodeToString([]byte(c.secret))+"}")
		r := refresherOf(itemOf(login), itemOf(settings))
		got := secretFields(map[string]string{settings: c.shown}, r.noteSecrets(liveOf(secret)))
		if diff := cmp.Diff(c.want, got[settings]); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if message := r.in.Access.Clean("it says " + c.secret); strings.Contains(message, c.secret) == (c.secret == password) {
			t.Errorf("%s: a message is %q", name, message)
		}
	}
}
