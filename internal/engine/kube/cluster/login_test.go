package cluster

import (
	"errors"
	"net/url"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func pluginConfig(command string, args ...string) *api.ExecConfig {
	return &api.ExecConfig{
		APIVersion: "client.authentication.k8s.io/v1", Command: command, Args: args, InteractiveMode: api.NeverExecInteractiveMode,
		Env: []api.ExecEnvVar{{Name: "CLIENT_SECRET", Value: "from-the-environment"}, {Name: "PROFILE", Value: "production"}},
	}
}

func shellPlugin(script string, args ...string) *api.ExecConfig {
	return pluginConfig("sh", append([]string{"-c", script, "plugin"}, args...)...)
}

func TestAFailedLoginIsNoUnreachableCluster(t *testing.T) {
	testneed.Unix(t, "the credential plugin is a shell script")
	t.Parallel()
	const exited = "executable sh failed with exit code 1"
	for name, c := range map[string]struct {
		plugin *api.ExecConfig
		want   connect.LoginError
	}{
		"the error quotes stderr, and not stdout": {
			shellPlugin(`echo token; printf 'The session of %s has expired.\n\nLog in.\n' $PROFILE >&2; exit 1`),
			connect.LoginError{Cause: exited, Output: []string{"The session of production has expired.", "Log in."}},
		},
		"the plugin gets its request": {
			shellPlugin(`echo "$KUBERNETES_EXEC_INFO" >&2; exit 1`),
			connect.LoginError{Cause: exited, Output: []string{`{"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1","spec":{"interactive":false}}`}},
		},
		"the credentials of the plugin are masked": {
			shellPlugin(`echo "$CLIENT_SECRET $*" >&2; exit 1`, "--password", "from-an-argument", "--user", "alice"),
			connect.LoginError{Cause: exited, Output: []string{"(sensitive) --password (sensitive) --user alice"}},
		},
		"credentials in URLs, YAML and Python are masked": {
			shellPlugin(`printf "%s\n" "https://bob:abc@idp.example/x" "password: abc" "{'client_secret': 'abc'}" "no token: expired" >&2; exit 1`),
			connect.LoginError{Cause: exited, Output: []string{"https://idp.example/x", "password: (sensitive)", "{'client_secret': '(sensitive)'}", "no token: expired"}},
		},
		"texts that look like credentials are masked": {
			shellPlugin(`echo 'eyJhbGciOiJSUzI1NiJ9.e30.c2ln, Bearer 0123456789abcdef, {"refresh_token": "abc"}, /?id=1&api_key=abc' >&2; exit 1`),
			connect.LoginError{Cause: exited, Output: []string{`(sensitive), (sensitive), {"refresh_token": "(sensitive)"}, /?id=1&api_key=(sensitive)`}},
		},
		"only the last lines count": {
			shellPlugin(`for n in a b 0 1 2 3 4 5 6 7 8 9; do echo $n; done >&2; exit 1`), connect.LoginError{Cause: exited, Output: strings.Split("0123456789", "")},
		},
		"an invalid output is not quoted": {
			shellPlugin(`echo '{"kind": "s3cret"}'`), connect.LoginError{Cause: "the output of the credential plugin is not a valid ExecCredential"},
		},
		"the plugin does not exist": {
			pluginConfig("no-such-plugin"),
			connect.LoginError{Cause: "executable no-such-plugin not found"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			own := connectTo(t, &rest.Config{Host: "https://" + closedPort(t), ExecProvider: c.plugin})
			actor, err := own.Impersonate("somebody")
			if err != nil {
				t.Fatal(err)
			}
			_, discovering := own.Catalog.Version(t.Context())
			_, reading := actor.Get(t.Context(), configMaps, "n", "x")
			for _, err := range []error{discovering, reading} {
				got, _ := errors.AsType[*connect.LoginError](err)
				if diff := cmp.Diff(&c.want, got); diff != "" || ReasonOf(err) != Unauthorized {
					t.Errorf("got %v (%s)\n%s", err, ReasonOf(err), diff)
				}
			}
		})
	}
}

func TestWhoDoesNotAnswerDecides(t *testing.T) {
	testneed.Unix(t, "the credential plugin is a shell script")
	t.Parallel()
	const token = `echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "t"}}'`
	oidc := map[string]string{"idp-issuer-url": "https://" + closedPort(t), "client-id": "c", "refresh-token": "r"}
	for name, c := range map[string]struct {
		config rest.Config
		want   Reason
	}{
		"the API server, after a login": {rest.Config{ExecProvider: shellPlugin(token)}, Unreachable},
		"the identity provider":         {rest.Config{AuthProvider: &api.AuthProviderConfig{Name: "oidc", Config: oidc}}, Unauthorized},
	} {
		c.config.Host = "https://" + closedPort(t)
		if _, err := connectTo(t, &c.config).ID(t.Context()); ReasonOf(err) != c.want {
			t.Errorf("%s: got %v (%s)", name, err, ReasonOf(err))
		}
	}
}

func TestALoginCanFailBeforeHTTP(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"remote error: tls: expired certificate", "remote error: tls: certificate required", "Proxy Authentication Required",
	} {
		if got := ReasonOf(&url.Error{Op: "Get", Err: errors.New(text)}); got != Unauthorized {
			t.Errorf("%s: got %s", text, got)
		}
	}
}
