package source

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"
)

// legacyChart pushes a chart as Helm did before version 3.7.
func legacyChart(t *testing.T) (string, Registries) {
	t.Helper()
	_, address, known := openRegistry(t, nil)
	repository, err := known.ociRepository(address + "/charts/page")
	if err != nil {
		t.Fatal(err)
	}
	blob := func(mediaType string, content []byte) ocispec.Descriptor {
		descriptor, err := oras.PushBytes(t.Context(), repository, mediaType, content)
		if err != nil {
			t.Fatal(err)
		}
		return descriptor
	}
	_, content := packaged(t, page("1.0.0"))
	config := blob("application/vnd.cncf.helm.config.v1+json", []byte(`{"apiVersion": "v2", "name": "page", "version": "1.0.0"}`))
	manifest, err := oras.PackManifest(t.Context(), repository, oras.PackManifestVersion1_0, "", oras.PackManifestOptions{
		ConfigDescriptor: &config, Layers: []ocispec.Descriptor{blob("application/tar+gzip", content)},
	})
	if err == nil {
		err = repository.Tag(t.Context(), manifest, "1.0.0")
	}
	if err != nil {
		t.Fatal(err)
	}
	return address + "/charts", known
}

func asksForSignature(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawQuery != "sig=a-signature" {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func TestChartsThatHelmPulls(t *testing.T) {
	plain := pages(t, httptest.NewServer, nil).URL
	signed := pages(t, httptest.NewServer, asksForSignature).URL + "?sig=a-signature"
	encoded := pages(t, httptest.NewServer, ofPage(func(w http.ResponseWriter, content []byte) {
		w.Header().Set("Content-Encoding", "gzip")
		_, _ = w.Write(content)
	})).URL
	legacy, known := legacyChart(t)
	for name, test := range map[string]struct{ repository, version, want string }{
		"a version without its build":      {plain, "1.1.0", "1.1.0+build"},
		"a version with a leading v":       {plain, "v1.0.0", "1.0.0"},
		"a range":                          {plain, "^1", "1.1.0+build"},
		"a repository with a query":        {signed, "1.0.0", "1.0.0"},
		"an archive with Content-Encoding": {encoded, "1.0.0", "1.0.0"},
		"the former type of layer":         {legacy, "1.0.0", "1.0.0"},
	} {
		t.Run(name, func(t *testing.T) {
			chart := RepositoryChart{Repository: test.repository, Name: "page", Version: test.version, Access: Downloader{Registries: known}}
			artifact, err := chart.Load(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if artifact.Revision != test.want || strings.Contains(artifact.URL+chart.Reference().Name, "a-signature") {
				t.Errorf("got %+v as %s, want version %s without the signature", artifact, chart.Reference().Name, test.want)
			}
			for _, helm := range []string{"helm3", "helm4"} {
				t.Run(helm, func(t *testing.T) {
					if diff := cmp.Diff(pulledBy(t, helm, chart), read(t, artifact)["templates/page.yaml"]); diff != "" {
						t.Error(diff)
					}
				})
			}
		})
	}
}

// pulledBy returns the template of the chart that a real Helm pulls.
func pulledBy(t *testing.T, helm string, chart RepositoryChart) string {
	t.Helper()
	folder := t.TempDir()
	for _, variable := range []string{"HOME", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"} {
		t.Setenv(variable, folder)
	}
	from := []string{chart.Name, "--repo", chart.Repository}
	if chart.isOCI() {
		from = []string{chart.address(), "--plain-http"}
	}
	run(t, folder, helm, append([]string{"pull", "--untar", "--untardir", "pulled", "--version", chart.Version}, from...)...)
	text, err := os.ReadFile(filepath.Join(folder, "pulled", "page", "templates", "page.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestAcceptedDigests(t *testing.T) {
	files := page("1.0.0")
	files["templates/page.yaml"] = "packaged again"
	_, again := packaged(t, files)
	server := pages(t, httptest.NewServer, ofPage(func(w http.ResponseWriter, _ []byte) { _, _ = w.Write(again) }))
	cache, digest, other := NewCache(t.TempDir()), digestOf(again), digestOf(nil)
	for name, load := range map[string]func(Downloader) (*Artifact, error){
		"a chart": func(a Downloader) (*Artifact, error) {
			return RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0", Access: a}.Load(t.Context())
		},
		"a dependency": func(a Downloader) (*Artifact, error) {
			return a.FetchChart(t.Context(), &Artifact{}, server.URL, "page", "1.0.0")
		},
	} {
		t.Run(name, func(t *testing.T) {
			artifact, err := load(Downloader{Cache: cache, AcceptedDigests: []string{other, digest}})
			if err != nil || read(t, artifact)["templates/page.yaml"] != "packaged again" {
				t.Fatalf("got %+v, %v", artifact, err)
			}
			// The caches have the archive now.
			_, err = load(Downloader{Cache: cache})
			wantError(t, err, fmt.Sprintf("accept_chart_digests = [%q]", digest))
			_, err = load(Downloader{Cache: cache, AcceptedDigests: []string{other}})
			wantError(t, err, fmt.Sprintf("accept_chart_digests = [%q, %q]", other, digest))
		})
	}
}
