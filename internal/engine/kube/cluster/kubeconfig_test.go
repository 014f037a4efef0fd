package cluster

import (
	"strings"
	"testing"
)

func TestFromKubeconfig(t *testing.T) {
	config := func(user, cluster string) string {
		return `{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],
clusters: [{name: c, cluster: {server: "https://127.0.0.1:6443"` + cluster + `}}], users: [{name: u, user: {` + user + `}}]}`
	}
	tests := map[string]struct{ text, refused string }{
		"a token":                       {config("token: s3cret", ""), ""},
		"a program to run":              {config(`exec: {apiVersion: client.authentication.k8s.io/v1, command: sh, interactiveMode: Never}`, ""), `gets the credentials of user "u" from a program`},
		"a file with a token":           {config("tokenFile: /etc/token", ""), `refers to files for user "u"`},
		"a file with a certificate":     {config("client-certificate: /etc/cert, client-key: /etc/key", ""), `refers to files for user "u"`},
		"a file with an authority":      {config("token: s3cret", ", certificate-authority: /etc/ca"), `refers to a file for cluster "c"`},
		"something else":                {"users: [s3cret", "not valid"},
		"a context that does not exist": {strings.Replace(config("token: s3cret", ""), "current-context: c", "current-context: other", 1), "incomplete"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := FromKubeconfig(test.text, "test")
			if test.refused == "" {
				if err != nil {
					t.Fatal(err)
				}
				return
			}
			if err == nil || !strings.Contains(err.Error(), test.refused) || strings.Contains(err.Error(), "s3cret") {
				t.Errorf("error %v, want %q", err, test.refused)
			}
		})
	}
}
