package source

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
)

// tokenRegistry has one manifest, and gives tokens to the password "fresh" and, if it is public, to anonymous
// users. The password "other" gets a token without access. It counts the requests for tokens.
func tokenRegistry(public bool, logins *atomic.Int32) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, password, _ := r.BasicAuth()
		switch token := r.Header.Get("Authorization"); {
		case r.URL.Path == "/token":
			logins.Add(1)
			switch {
			case password == "fresh", password == "" && public:
				_, _ = fmt.Fprint(w, `{"token": "good"}`)
			case password == "other":
				_, _ = fmt.Fprint(w, `{"token": "useless"}`)
			default:
				w.WriteHeader(http.StatusUnauthorized)
			}
		case token == "Bearer good":
			w.Header().Set("Content-Type", "application/vnd.oci.image.manifest.v1+json")
			_, _ = fmt.Fprint(w, "{}")
		case token == "Bearer useless":
			w.WriteHeader(http.StatusForbidden)
		default:
			w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token",service="test",scope="repository:page:pull"`)
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
}

func TestStoredLogins(t *testing.T) {
	stored := func(password string) string {
		return `{"auths": {"HOST": {"auth": "` + base64.StdEncoding.EncodeToString([]byte("me:"+password)) + `"}}}`
	}
	const none, missing, failing = `{}`, `{"credsStore": "uninstalled"}`, `{"credsStore": "failing"}`
	failed := "has failed"
	if runtime.GOOS == "windows" {
		failed = "is not installed" // Windows does not run the script.
	}
	for name, c := range map[string]struct {
		helm, docker string
		public       bool
		// logins is the number of requests for a token, and says are the parts of the error.
		logins int32
		says   []string
	}{
		"Helm's login comes first":                {helm: stored("fresh"), docker: stored("expired"), logins: 1},
		"Docker's login follows a refused one":    {helm: stored("expired"), docker: stored("fresh"), logins: 2},
		"it also follows one without access":      {helm: stored("other"), docker: stored("fresh"), logins: 2},
		"it also follows a helper that fails":     {helm: failing, docker: stored("fresh"), logins: 1},
		"it also follows a broken file":           {helm: "{", docker: stored("fresh"), logins: 1},
		"a public chart needs no helper":          {helm: none, docker: missing, public: true, logins: 1},
		"a public chart outlives a stale login":   {helm: stored("expired"), docker: stored("expired"), public: true, logins: 2},
		"without logins, the error asks for one":  {helm: none, docker: none, says: []string{"401 Unauthorized", "Set username and password"}},
		"the error names a helper that is absent": {helm: none, docker: missing, says: []string{"docker-credential-uninstalled", "is not installed"}},
		"the error names a helper that fails":     {helm: none, docker: failing, says: []string{"401", "docker-credential-failing", failed}},
		"the error names the logins that were sent": {helm: stored("other"), docker: stored("expired"),
			says: []string{"403 Forbidden", "refused the login of `helm registry login`", "helm.json", "refused the login of `docker login`"}},
	} {
		t.Run(name, func(t *testing.T) {
			var logins atomic.Int32
			host := strings.TrimPrefix(serving(t, httptest.NewServer, tokenRegistry(c.public, &logins)).URL, "http://")
			folder := write(t, map[string]string{
				"helm.json": strings.ReplaceAll(c.helm, "HOST", host), "config.json": strings.ReplaceAll(c.docker, "HOST", host),
				"docker-credential-failing": "#!/bin/sh\necho expired\nexit 1\n",
			})
			if err := os.Chmod(filepath.Join(folder, "docker-credential-failing"), 0o700); err != nil {
				t.Fatal(err)
			}
			t.Setenv("PATH", folder)
			t.Setenv("DOCKER_CONFIG", folder)
			t.Setenv("HELM_REGISTRY_CONFIG", filepath.Join(folder, "helm.json"))
			t.Cleanup(tokens.Clear)
			// The second request reuses the token of the first.
			for range 2 {
				repository, err := Registries{{URL: ociScheme + host, PlainHTTP: true}}.ociRepository(ociScheme + host + "/page")
				if err != nil {
					t.Fatal(err)
				}
				_, err = manifestText(t.Context(), repository, "sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a")
				if c.says != nil {
					wantError(t, err, c.says...)
					if strings.Contains(fmt.Sprint(err), "expired") {
						t.Errorf("the error quotes a secret: %v", err)
					}
				} else if err != nil || logins.Load() != c.logins {
					t.Errorf("got %v after %d logins, want %d", err, logins.Load(), c.logins)
				}
			}
		})
	}
}
