package source

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// withoutLogins hides the logins of this machine from a test.
func withoutLogins(t *testing.T) {
	t.Helper()
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "AWS_") {
			t.Setenv(name, "")
		}
	}
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	for _, name := range []string{"DOCKER_CONFIG", "HELM_REPOSITORY_CONFIG", "HELM_REPOSITORY_CACHE", "AWS_CONFIG_FILE",
		"AWS_SHARED_CREDENTIALS_FILE"} {
		t.Setenv(name, filepath.Join(t.TempDir(), "settings"))
	}
	// Without any entry, Helm would store logins in the keychain of the machine.
	t.Setenv("HELM_REGISTRY_CONFIG", filepath.Join(write(t, map[string]string{"config.json": `{"auths": {"registry.example": {}}}`}),
		"config.json"))
}

func TestLoginsOfHelm(t *testing.T) {
	withoutLogins(t)
	var hosts, urls [2]string
	for i := range hosts {
		hosts[i] = strings.TrimPrefix(serving(t, httptest.NewServer, registry.New("me", "a-password")).URL, "http://")
		push(t, ociScheme+hosts[i], "1.0.0")
		urls[i] = pages(t, httptest.NewServer, asksForPassword).URL
	}
	run(t, ".", "helm3", "registry", "login", hosts[0], "-u", "me", "-p", "a-password", "--plain-http")
	run(t, ".", "helm3", "repo", "add", "team", urls[0]+"/", "--username", "me", "--password", "a-password")
	load := func(repository, user string) error {
		access := Downloader{Registries: Registries{{URL: repository, PlainHTTP: true, Username: user, Password: user}}}
		_, err := RepositoryChart{Repository: repository, Name: "page", Version: "1.0.0", Access: access}.Load(t.Context())
		return err
	}
	for known, other := range map[string]string{ociScheme + hosts[0]: ociScheme + hosts[1], urls[0]: urls[1]} {
		if err := load(known, ""); err != nil {
			t.Error(err)
		}
		wantError(t, load(other, ""), "401")
		wantError(t, load(known, "user-of-the-block"), "401")
	}
}

func TestProfileOfAWS(t *testing.T) {
	withoutLogins(t)
	guarded := Bucket{Endpoint: serving(t, httptest.NewServer, bucketOf(t, "me", map[string]string{"a.yaml": "a"})).URL, Name: bucket.Name}
	_, _, err := guarded.logInAndList(t.Context(), true)
	wantError(t, err, "403", "no valid login for AWS: ")

	folder := write(t, map[string]string{"config": "[profile team]\naws_access_key_id = me\naws_secret_access_key = a-password\n"})
	t.Setenv("AWS_CONFIG_FILE", filepath.Join(folder, "config"))
	t.Setenv("AWS_PROFILE", "team")
	if _, listed, err := guarded.logInAndList(t.Context(), true); err != nil || len(listed) != 1 {
		t.Errorf("got %v, %v", listed, err)
	}
	// Servers of others do not get the profile.
	_, err = guarded.Load(t.Context())
	wantError(t, err, "403")
}

func TestWhichEndpointsAreAmazons(t *testing.T) {
	for endpoint, want := range map[string]bool{
		"https://s3.amazonaws.com":                              true,
		"https://s3.eu-central-1.amazonaws.com/":                true,
		"https://s3-fips.dualstack.us-gov-west-1.amazonaws.com": true,
		"https://s3.cn-north-1.amazonaws.com.cn":                true,
		"http://s3.amazonaws.com":                               false,
		"https://s3.amazonaws.com.example":                      false,
		"https://s3-my-own-1.eu-west-1.elb.amazonaws.com":       false,
	} {
		if amazonS3.MatchString(endpoint) != want {
			t.Errorf("%s: want %t", endpoint, want)
		}
	}
}

func TestWhichRepositoryGetsThePasswordOfHelm(t *testing.T) {
	const team = "https://charts.example/team"
	t.Setenv("HELM_REPOSITORY_CONFIG", filepath.Join(write(t, map[string]string{"helm.yaml": `repositories:
- {name: open, url: "` + team + `"}
- {name: team, url: "` + team + `/", username: me, password: of-helm}
- {name: cdn, url: "https://cdn.example", password: of-helm, pass_credentials_all: true}
- {name: bucket, url: "s3://team", password: of-helm}`}), "helm.yaml"))
	for name, c := range map[string]struct {
		repository string
		block      Registry
		password   string
		isPassed   bool
	}{
		"the same repository":        {team, Registry{}, "of-helm", false},
		"a folder in it":             {team + "/more", Registry{}, "", false},
		"the block has a password":   {team, Registry{URL: team, Password: "own"}, "own", false},
		"the block passes it on":     {team, Registry{URL: team, PassCredentials: true}, "of-helm", true},
		"Helm passes it on":          {"https://cdn.example", Registry{}, "of-helm", true},
		"the repository is a bucket": {"s3://team", Registry{}, "", false},
	} {
		got := Downloader{Registries: Registries{c.block}}.withHelmLogin(c.repository).For(c.repository)
		if got.Password != c.password || got.PassCredentials != c.isPassed {
			t.Errorf("%s: got the password %q, which is passed on: %t", name, got.Password, got.PassCredentials)
		}
	}
}
