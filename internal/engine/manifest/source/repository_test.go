package source

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	helmregistry "helm.sh/helm/v3/pkg/registry"
	"helm.sh/helm/v3/pkg/repo"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// packaged is the archive of a chart, as helm package writes it.
func packaged(t *testing.T, files map[string]string) (name string, content []byte) {
	t.Helper()
	loaded, err := loader.Load(write(t, files))
	if err != nil {
		t.Fatal(err)
	}
	file, err := chartutil.Save(loaded, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	if content, err = os.ReadFile(file); err != nil {
		t.Fatal(err)
	}
	return filepath.Base(file), content
}

// page is a chart whose template says its version.
func page(version string) map[string]string {
	return map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: page, version: " + version + "}", "templates/page.yaml": "version: " + version, "values.yaml": "a: 1",
	}
}

// pages is a repository with the chart page in two versions, behind a handler that may spoil it.
func pages(t *testing.T, start func(http.Handler) *httptest.Server, spoil func(http.Handler) http.Handler) *httptest.Server {
	t.Helper()
	folder := t.TempDir()
	for _, version := range []string{"1.0.0", "1.1.0+build"} {
		name, content := packaged(t, page(version))
		if err := os.WriteFile(filepath.Join(folder, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	index, err := repo.IndexDirectory(folder, "")
	if err != nil {
		t.Fatal(err)
	}
	if err := index.WriteFile(filepath.Join(folder, "index.yaml"), 0o600); err != nil {
		t.Fatal(err)
	}
	handler := http.FileServer(http.Dir(folder))
	if spoil != nil {
		handler = spoil(handler)
	}
	server := start(handler)
	t.Cleanup(server.Close)
	return server
}

func asksForPassword(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "a-password" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// ofPage changes what the server gives for the archives of the chart.
func ofPage(change func(w http.ResponseWriter, content []byte)) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if !strings.HasSuffix(r.URL.Path, ".tgz") {
				next.ServeHTTP(w, r)
				return
			}
			given := httptest.NewRecorder()
			next.ServeHTTP(given, r)
			change(w, given.Body.Bytes())
		})
	}
}

func TestChartOfARepository(t *testing.T) {
	plain := pages(t, httptest.NewServer, nil)
	guarded := pages(t, httptest.NewServer, asksForPassword)
	other := pages(t, httptest.NewServer, ofPage(func(w http.ResponseWriter, content []byte) { _, _ = w.Write(append(content, "more"...)) }))
	broken := pages(t, httptest.NewServer, ofPage(func(w http.ResponseWriter, content []byte) {
		w.Header().Set("Content-Length", "100000")
		_, _ = w.Write(content[:10])
	}))
	strange := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_,
			_ = io.WriteString(w, "<html>hello</html>")
	}))
	t.Cleanup(strange.Close)
	encrypted := pages(t, httptest.NewTLSServer, nil)
	authority := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: encrypted.Certificate().Raw}))
	gaps := served(t, []byte("{apiVersion: v1, entries: {page: [null, {urls: [page.tgz]}]}}"))
	silent := silence(t)

	known := Registries{{URL: guarded.URL, Username: "me", Password: "a-password"}, {URL: encrypted.URL, CACertificate: authority}}
	for name, test := range map[string]struct {
		chart      RepositoryChart
		registries Registries
		want       string
	}{
		"a version":              {RepositoryChart{Repository: plain.URL, Name: "page", Version: "1.0.0"}, nil, ""},
		"a version with a build": {RepositoryChart{Repository: plain.URL + "/", Name: "page", Version: "1.1.0+build"}, nil, ""},
		"with a password":        {RepositoryChart{Repository: guarded.URL, Name: "page", Version: "1.0.0"}, known, ""},
		"with an authority":      {RepositoryChart{Repository: encrypted.URL, Name: "page", Version: "1.0.0"}, known, ""},
		"without a password": {RepositoryChart{Repository: guarded.URL, Name: "page", Version: "1.0.0"}, nil,
			"401 Unauthorized. No registry block matches"},
		"with a wrong password": {RepositoryChart{Repository: guarded.URL, Name: "page", Version: "1.0.0"},
			Registries{{URL: guarded.URL, Username: "me", Password: "wrong-one"}}, "401 Unauthorized"},
		"without an authority": {RepositoryChart{Repository: encrypted.URL, Name: "page", Version: "1.0.0"}, nil,
			"certificate signed by unknown authority"},
		"a version that is not": {RepositoryChart{Repository: plain.URL, Name: "page", Version: "2.0.0"}, nil,
			"does not have this version; it has: 1.1.0+build, 1.0.0"},
		"a chart that is not": {RepositoryChart{Repository: plain.URL, Name: "book", Version: "1.0.0"}, nil,
			"has no such chart; it has: page"},
		"a wrong digest": {RepositoryChart{Repository: other.URL, Name: "page", Version: "1.0.0"}, nil,
			"does not match the index of the repository"},
		"a download that breaks off": {RepositoryChart{Repository: broken.URL, Name: "page", Version: "1.0.0"}, nil, "ended after 10 bytes"},
		"no index": {RepositoryChart{Repository: strange.URL, Name: "page", Version: "1.0.0"}, nil,
			"is not the index of a Helm repository"},
		"an index with gaps": {RepositoryChart{Repository: gaps, Name: "page", Version: "1.0.0"}, nil,
			"does not have this version; it has: none"},
		"nobody there": {RepositoryChart{Repository: "http://127.0.0.1:1", Name: "page", Version: "1.0.0"}, nil, "refused"},
		"no answer":    {RepositoryChart{Repository: silent, Name: "page", Version: "1.0.0"}, nil, "deadline exceeded"},
		"no URL":       {RepositoryChart{Repository: "ftp://x", Name: "page", Version: "1.0.0"}, nil, "unsupported protocol"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			defer cancel()
			test.chart.Access.Registries = test.registries
			expectChart(ctx, t, test.chart, test.want)
		})
	}
}

// expectChart loads a chart, or gets an error that says something and shows no password.
func expectChart(ctx context.Context, t *testing.T, chart RepositoryChart, want string) {
	t.Helper()
	artifact, err := chart.Load(ctx)
	if want != "" {
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), chart.String()) {
			t.Errorf("the error is %v, want %q", err, want)
		}
		if err != nil && (strings.Contains(err.Error(), "wrong-one") || strings.Contains(err.Error(), "a-password")) {
			t.Errorf("the error shows a password: %v", err)
		}
		return
	}
	if err != nil {
		t.Fatal(err)
	}
	if artifact.Revision != chart.Version || !artifact.Chart || !strings.HasPrefix(wholeDigest(artifact), "sha256:") {
		t.Errorf("the artifact is %+v", artifact)
	}
	content, err := artifact.FS.Open("templates/page.yaml")
	if err != nil {
		t.Fatal(err)
	}
	defer content.Close()
	text, err := io.ReadAll(content)
	if err != nil || !bytes.Contains(text, []byte(chart.Version)) {
		t.Errorf("the template is %q %v", text, err)
	}
}

// silence is a server that takes connections and never answers.
func silence(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	return "http://" + listener.Addr().String()
}

// A client certificate is shown to the server that asks for it.
func TestChartWithAClientCertificate(t *testing.T) {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &private.PublicKey, private)
	if err != nil {
		t.Fatal(err)
	}
	key, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	certificate := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	server := pages(t, func(handler http.Handler) *httptest.Server {
		server := httptest.NewUnstartedServer(handler)
		server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert, MinVersion: tls.VersionTLS12}
		server.StartTLS()
		return server
	}, nil)
	chart := RepositoryChart{
		Repository: server.URL, Name: "page", Version: "1.0.0", Access: Downloader{Registries: Registries{{URL: server.URL, Insecure: true}}},
	}
	expectChart(t.Context(), t, chart, "certificate required")
	chart.Access.Registries[0].ClientCertificate, chart.Access.Registries[0].ClientKey = certificate, string(pem.EncodeToMemory(&pem.Block{
		Type: "PRIVATE KEY", Bytes: key,
	}))
	expectChart(t.Context(), t, chart, "")
}

// Credentials of a repository go to other hosts only when that is asked for.
func TestCredentialsStayWithTheirHost(t *testing.T) {
	for name, pass := range map[string]bool{"they stay": false, "they are passed": true} {
		t.Run(name, func(t *testing.T) {
			var seen bool
			elsewhere := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, _, seen = r.BasicAuth()
				w.WriteHeader(http.StatusNotFound)
			}))
			t.Cleanup(elsewhere.Close)
			index := "apiVersion: v1\nentries:\n  page:\n  - {name: page, version: 1.0.0, urls: [" + elsewhere.URL + "/page.tgz]}\n"
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, index) }))
			t.Cleanup(server.Close)
			chart := RepositoryChart{
				Repository: server.URL, Name: "page", Version: "1.0.0", Access: Downloader{
					Registries: Registries{{URL: server.URL, Username: "me", Password: "a-password", PassCredentials: pass}},
				},
			}
			expectChart(t.Context(), t, chart, "404 Not Found")
			if seen != pass {
				t.Errorf("the other host saw credentials: %v", seen)
			}
		})
	}
}

func TestChartOfARegistry(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	open, guarded := httptest.NewServer(registry.New("", "")), httptest.NewServer(registry.New("me", "a-password"))
	t.Cleanup(open.Close)
	t.Cleanup(guarded.Close)
	at := func(server *httptest.Server) string {
		return "oci://" + strings.TrimPrefix(server.URL, "http://") + "/charts"
	}
	for _, server := range []*httptest.Server{open, guarded} {
		for _, version := range []string{"1.0.0", "1.1.0+build"} {
			push(t, at(server), version)
		}
	}
	plain := Registries{{URL: at(open), PlainHTTP: true}, {URL: at(guarded), PlainHTTP: true, Username: "me", Password: "a-password"}}
	for name, test := range map[string]struct {
		chart RepositoryChart
		want  string
	}{
		"a version": {RepositoryChart{Repository: at(open), Name: "page", Version: "1.0.0", Access: Downloader{Registries: plain}}, ""},
		"a version with a build": {RepositoryChart{Repository: at(open), Name: "page", Version: "1.1.0+build",
			Access: Downloader{Registries: plain}}, ""},
		"with a password": {RepositoryChart{Repository: at(guarded), Name: "page", Version: "1.0.0",
			Access: Downloader{Registries: plain}}, ""},
		"without a password": {RepositoryChart{Repository: at(guarded), Name: "page", Version: "1.0.0",
			Access: Downloader{Registries: Registries{{URL: at(guarded), PlainHTTP: true}}}}, "has no credentials. Set username"},
		"with a wrong password": {
			RepositoryChart{Repository: at(guarded), Name: "page", Version: "1.0.0",
				Access: Downloader{Registries: Registries{{URL: at(guarded), PlainHTTP: true, Username: "me", Password: "wrong-one"}}}}, "refused the credentials",
		},
		"with a password and a token": {
			RepositoryChart{Repository: at(guarded), Name: "page", Version: "1.0.0",
				Access: Downloader{Registries: Registries{{URL: at(guarded), PlainHTTP: true, Username: "me", Password: "a-password",
					Token: "a-token"}}}}, "both username and token",
		},
		"a version that is not": {RepositoryChart{Repository: at(open), Name: "page", Version: "2.0.0", Access: Downloader{Registries: plain}},
			"does not have this version; it has: 1.0.0, 1.1.0_build"},
		"a chart that is not": {RepositoryChart{Repository: at(open), Name: "book", Version: "1.0.0", Access: Downloader{Registries: plain}},
			"has no such repository"},
		"without TLS":  {RepositoryChart{Repository: at(open), Name: "page", Version: "1.0.0"}, "does not use TLS"},
		"no reference": {RepositoryChart{Repository: "oci://UPPER CASE", Name: "page", Version: "1.0.0"}, "not a valid OCI reference"},
	} {
		t.Run(name, func(t *testing.T) { expectChart(t.Context(), t, test.chart, test.want) })
	}
}

// push is helm push.
func push(t *testing.T, repository, version string) {
	t.Helper()
	_, content := packaged(t, page(version))
	client, err := helmregistry.NewClient(helmregistry.ClientOptPlainHTTP(), helmregistry.ClientOptWriter(io.Discard),
		helmregistry.ClientOptBasicAuthAllHosts("me", "a-password"))
	if err != nil {
		t.Fatal(err)
	}
	reference := strings.TrimPrefix(repository, "oci://") + "/page:" + strings.ReplaceAll(version, "+", "_")
	if _, err := client.Push(content, reference, helmregistry.PushOptStrictMode(false)); err != nil {
		t.Fatal(err)
	}
}

func TestWhichArchiveIsTheWantedChart(t *testing.T) {
	const different = "contains a different chart"
	for name, c := range map[string]struct{ metadata, pinned, want string }{
		"it has the name and the version": {"{name: page, version: 1.0.0}", "1.0.0", ""},
		"its version has a v":             {"{name: page, version: v1.0.0}", "1.0.0", ""},
		"the tag has a v":                 {"{name: page, version: 1.0.0}", "v1.0.0", ""},
		"the user only names a digest":    {"{name: page, version: 1.0.0}", "sha256:a", ""},
		"it has another name":             {"{name: book, version: 1.0.0}", "1.0.0", different},
		"another name under that digest":  {"{name: book, version: 1.0.0}", "sha256:a", different},
		"it has another version":          {"{name: page, version: 1.0.1}", "1.0.0", different},
		"it has no name":                  {"{version: 1.0.0}", "1.0.0", "is not a Helm chart"},
		"its version is malformed":        {"{name: page, version: [1]}", "sha256:a", "is not a Helm chart"},
	} {
		t.Run(name, func(t *testing.T) {
			chart := RepositoryChart{Name: "page", pin: Pin{Revision: c.pinned, Digest: "sha256:a"}}
			_, err := chart.artifact(t.Context(), tarred(t, tar.Header{Name: "page/Chart.yaml", Linkname: c.metadata}))
			wantOutcome(t, err, c.want)
		})
	}
}

func TestAnIndexWithoutDigestsCannotReplaceThePlannedChart(t *testing.T) {
	_, planned := packaged(t, page("1.0.0"))
	for name, c := range map[string]struct {
		archive []byte
		want    string
	}{
		"the archive is that of the plan": {planned, ""},
		"it is packaged again":            {changed(t), "does not match the index"},
	} {
		t.Run(name, func(t *testing.T) {
			index := served(t, fmt.Appendf(nil, "{apiVersion: v1, entries: {page: [{version: 1.0.0, urls: [%q]}]}}", served(t, c.archive)))
			chart := RepositoryChart{Repository: index, Name: "page", Version: "1.0.0", pin: Pin{Revision: "1.0.0", Digest: digestOf(planned)}}
			expectChart(t.Context(), t, chart, c.want)
		})
	}
}

func TestAnInstalledVersionThatLooksLikeARangeStays(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	tagged(t, address+"/page", known, "old", "1.2")
	tagged(t, address+"/page", known, "new", "1.2.1")
	for want, chart := range map[string]RepositoryChart{"1.2": {Installed: "1.2"}, "1.2.1": {Installed: "1.2", Version: "1.2"}} {
		chart.Repository, chart.Name, chart.Access = address, "page", Downloader{Registries: known}
		if got := resolved(t, chart).Revision; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestWhatAnIndexMayLack(t *testing.T) {
	for want, index := range map[string]string{
		"is not the index of a Helm repository": "{entries: {page: [{version: 1.0.0, urls: [page.tgz]}]}}",
		"contains no URL for the chart":         "{apiVersion: v1, entries: {page: [{version: 1.0.0}]}}",
	} {
		expectChart(t.Context(), t, RepositoryChart{Repository: served(t, []byte(index)), Name: "page", Version: "1.0.0"}, want)
	}
}

func TestAMissingArchiveWithoutADigestGetsNoPin(t *testing.T) {
	files := fstest.MapFS{"index.yaml": {Data: []byte("{apiVersion: v1, entries: {page: [{version: 1.0.0, urls: [page-1.0.0.tgz]}]}}")}}
	server := serving(t, httptest.NewServer, http.FileServerFS(files))
	_, _, err := RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0"}.resolveInIndex(t.Context())
	wantError(t, err, "page-1.0.0.tgz")
}

func TestWhichBlockAnArchiveOfAnIndexGets(t *testing.T) {
	withoutLogins(t)
	echo := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = w.Write([]byte(r.Header.Get("Authorization"))) })
	home, other := serve(t, echo), serve(t, echo)
	ofRepository := Registry{URL: home + "/charts", Token: "repository"}
	passing := Registry{URL: ofRepository.URL, Token: "repository", PassCredentials: true}
	for name, c := range map[string]struct {
		at     string
		blocks Registries
		want   string
	}{
		"another path has its own block": {home, Registries{ofRepository, {URL: home + "/files", Token: "files"}}, "Bearer repository"},
		"another host has none":          {other, Registries{ofRepository}, ""},
		"another host has its own":       {other, Registries{ofRepository, {URL: other, Token: "other"}}, "Bearer other"},
		"pass_credentials wins over it":  {other, Registries{passing, {URL: other, Token: "other"}}, "Bearer repository"},
	} {
		chart := RepositoryChart{Repository: ofRepository.URL, Access: Downloader{Registries: c.blocks}}
		if got, err := chart.download(t.Context(), c.at+"/files/page.tgz", provenanceFile); string(got) != c.want || err != nil {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}
