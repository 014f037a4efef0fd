package source

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// run runs a real tool in a folder.
func run(t *testing.T, folder, program string, arguments ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), testneed.Program(t, program), arguments...)
	command.Dir = folder
	if output, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s %q: %v\n%s", program, arguments, err, output)
	}
}

func TestRetries(t *testing.T) {
	for name, test := range map[string]struct {
		status   int
		after    string
		requests int32
	}{
		"too many requests":       {429, "0", 1 + maxRetries},
		"a pause that has passed": {503, "Fri, 31 Dec 1999 23:59:59 GMT", 1 + maxRetries},
		"a pause of an hour":      {429, "3600", 1},
		"a missing file":          {404, "0", 1},
		"a wrong password":        {401, "0", 1},
		"a method that it lacks":  {501, "0", 1},
	} {
		t.Run(name, func(t *testing.T) {
			var requests atomic.Int32
			_, err := Fetch(t.Context(), serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				requests.Add(1)
				w.Header().Set("Retry-After", test.after)
				w.WriteHeader(test.status)
			})))
			wantError(t, err, fmt.Sprint(test.status))
			if requests.Load() != test.requests {
				t.Errorf("%d requests, want %d", requests.Load(), test.requests)
			}
		})
	}
}

func TestClosedConnectionsAreRetried(t *testing.T) {
	server, _, _ := shop(t)
	var closed sync.Map
	url := overHTTP(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, again := closed.LoadOrStore(r.Method, true); !again {
			panic(http.ErrAbortHandler)
		}
		server.ServeHTTP(w, r)
	}))
	expectGit(t, Git{URL: url, Branch: "main"}, nil, "")
}

func TestTokensAreCached(t *testing.T) {
	var logins atomic.Int32
	_, address, known := openRegistry(t, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.URL.Path == "/token":
				logins.Add(1)
				_, _ = fmt.Fprint(w, `{"token": "a-token"}`)
			case r.Header.Get("Authorization") != "Bearer a-token":
				w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token"`)
				w.WriteHeader(http.StatusUnauthorized)
			default:
				next.ServeHTTP(w, r)
			}
		})
	})
	tagged(t, address+"/app", known, "a", "1.0.0")
	tokens.Clear()
	logins.Store(0)
	if _, err := (OCI{URL: address + "/app", Version: "1.x", Access: Downloader{Registries: known}}).Load(t.Context()); err != nil ||
		logins.Load() != 1 {
		t.Errorf("%d logins, %v", logins.Load(), err)
	}
}

func TestWhichTagsAreVersions(t *testing.T) {
	for _, test := range []struct{ tags, constraint, want string }{
		{"1.0.0 1.1.0 4815162", ">=1.0.0", "1.1.0"},
		{"1.0.0 20260101-1.2 7_a", ">=0.0.0-0", "1.0.0"},
		{"1 1.1 1.1.0", "1.x", "1.1.0"},
		{"1.1.0 1.1", "1.x", "1.1.0"},
		{"v1.1 v1.2 v2.0", "^1", "v1.2"},
		{"v1 v2", "*", "v2"},
		{"41 42", "41", "41"},
		{"1.1.0 v1.1.0", "1.x", "1.1.0"},
		{"1.1 v1.1", "1.x", "1.1"},
		{"1.2 1.1.0", "1.x", "1.2"},
	} {
		if got, err := newestRelease(strings.Fields(test.tags), test.constraint); got != test.want {
			t.Errorf("%+v: got %q, %v", test, got, err)
		}
	}
}

func TestIndexPointsElsewhere(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	push(t, address+"/charts", "1.1.0+build")
	guarded := pages(t, httptest.NewServer, asksForPassword)
	known = append(known, Registry{URL: guarded.URL, Username: "me", Password: "a-password"})
	index := served(t, fmt.Appendf(nil, `{apiVersion: v1, entries: {page: [
		{name: page, version: 1.1.0+build, urls: ["%s/charts/page:1.1.0+build"]},
		{name: page, version: 1.0.0, urls: ["%s/page-1.0.0.tgz"]}]}}`, address, guarded.URL))
	chart := RepositoryChart{Repository: index, Name: "page", Access: Downloader{Registries: known}}
	for _, chart.Version = range []string{"1.0.0", "1.1.0+build"} {
		artifact, err := chart.Load(t.Context())
		if err != nil || read(t, artifact)["templates/page.yaml"] != "version: "+chart.Version {
			t.Errorf("%s: %+v, %v", chart.Version, artifact, err)
		}
	}
	known[0].RequireSignature = true
	_, err := chart.Load(t.Context())
	wantError(t, err, "require_signature")

	// For an archive on a web server, both its own block and that of the index count.
	chart.Version = "1.0.0"
	known[len(known)-1].RequireSignature = true
	_, err = chart.Load(t.Context())
	wantError(t, err, "the index lists it at "+guarded.URL+"/page-1.0.0.tgz: the provider requires signatures")

	known[len(known)-1].RequireSignature = false
	if _, err := chart.Load(t.Context()); err != nil {
		t.Error(err)
	}
	chart.Access.Registries = append(known, Registry{URL: index, RequireSignature: true})
	_, err = chart.Load(t.Context())
	wantError(t, err, "require_signature")
}

// withoutTypes lists referrers as cosign 3.0 does in a registry without the referrers API.
func withoutTypes(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.URL.Path, "/referrers/") {
			next.ServeHTTP(w, r)
			return
		}
		given := httptest.NewRecorder()
		next.ServeHTTP(given, r)
		var list ocispec.Index
		_ = json.Unmarshal(given.Body.Bytes(), &list)
		for i := range list.Manifests {
			list.Manifests[i].ArtifactType, list.Manifests[i].Annotations = ocispec.MediaTypeEmptyJSON, nil
		}
		w.Header().Set("Content-Type", ocispec.MediaTypeImageIndex)
		_ = json.NewEncoder(w).Encode(list)
	})
}

func TestSignatureOfRealCosign(t *testing.T) {
	server, address, known := openRegistry(t, withoutTypes)
	from := OCI{URL: address + "/app", Digest: tagged(t, address+"/app", known, "a"), Access: Downloader{Registries: known}}
	folder := t.TempDir()
	// No request may reach a public service.
	for name, value := range map[string]string{"HOME": folder, "COSIGN_PASSWORD": "", "TUF_MIRROR": server.URL, "HTTPS_PROXY": server.URL} {
		t.Setenv(name, value)
	}
	run(t, folder, "cosign", "generate-key-pair")
	run(t, folder, "cosign", "signing-config", "create", "--out", "config.json")
	run(t, folder, "cosign", "trusted-root", "create", "--out", "root.json")
	run(t, folder, "cosign", "sign", "-y", "--key", "cosign.key", "--signing-config", "config.json", "--trusted-root", "root.json",
		"--allow-http-registry", strings.TrimPrefix(from.String(), ociScheme))
	key, err := os.ReadFile(filepath.Join(folder, "cosign.pub"))
	if err != nil {
		t.Fatal(err)
	}
	from.Verify.CosignKey = string(key)
	if _, err := from.Load(t.Context()); err != nil {
		t.Error(err)
	}
}
