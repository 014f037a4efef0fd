package source

import (
	"archive/tar"
	"encoding/pem"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// pushed is an artifact with these layers, by media type and title, and its digest.
func pushed(t *testing.T, address string, known Registries, layers ...ociLayer) string {
	t.Helper()
	repository, err := known.ociRepository(address)
	if err != nil {
		t.Fatal(err)
	}
	var descriptors []ocispec.Descriptor
	for _, of := range layers {
		descriptor, err := oras.PushBytes(t.Context(), repository, of.mediaType, of.content)
		if err != nil {
			t.Fatal(err)
		}
		if of.title != "" {
			descriptor.Annotations = map[string]string{ocispec.AnnotationTitle: of.title}
		}
		descriptors = append(descriptors, descriptor)
	}
	manifest, err := oras.PackManifest(t.Context(), repository, oras.PackManifestVersion1_1, "application/vnd.test", oras.PackManifestOptions{
		Layers: descriptors,
	})
	if err != nil {
		t.Fatal(err)
	}
	return manifest.Digest.String()
}

type ociLayer struct {
	mediaType, title string
	content          []byte
}

func TestOCI(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	server := httptest.NewServer(registry.New("me", "a-password"))
	t.Cleanup(server.Close)
	address := "oci://" + strings.TrimPrefix(server.URL, "http://") + "/team/app"
	known := Registries{{URL: address, PlainHTTP: true, Username: "me", Password: "a-password"}}
	const flux, text = "application/vnd.cncf.flux.content.v1.tar+gzip", "application/yaml"
	packed := tarred(t, tar.Header{Name: "base/a.yaml", Linkname: "a"})
	for name, test := range map[string]struct {
		layers []ociLayer
		want   map[string]string
		fails  string
	}{
		"of Flux": {[]ociLayer{{flux, "", packed}}, map[string]string{"base/a.yaml": "a"}, ""},
		"files of ORAS": {[]ociLayer{{text, "a.yaml", []byte("a")}, {text, "b/c.yaml", []byte("c")}},
			map[string]string{"a.yaml": "a", "b/c.yaml": "c"}, ""},
		"an archive and a signature": {[]ociLayer{{flux, "", packed}, {"application/json", "", []byte("{}")}},
			map[string]string{"base/a.yaml": "a"}, ""},
		"two archives": {[]ociLayer{{flux, "", packed}, {flux, "", tarred(t, tar.Header{Name: "b", Linkname: "b"})}}, nil,
			"has 2 archives"},
		"nothing":                    {[]ociLayer{{"application/json", "", []byte("{}")}}, nil, "neither an archive"},
		"a title that leads outside": {[]ociLayer{{text, "../a.yaml", []byte("a")}}, nil, "is a path outside the archive"},
		"two files with one title":   {[]ociLayer{{text, "a", []byte("1")}, {text, "a", []byte("2")}}, nil, "two files with the name a"},
		"titles that differ by case": {[]ociLayer{{text, "a", []byte("1")}, {text, "A", []byte("2")}}, nil, "only by case"},
		"a hostile archive": {[]ociLayer{{flux, "", tarred(t, tar.Header{Name: "../x", Linkname: "x"})}}, nil,
			"is a path outside the archive"},
		"no archive":        {[]ociLayer{{flux, "", []byte("hello")}}, nil, "not a gzipped tar archive"},
		"a layer of Docker": {[]ociLayer{{"application/vnd.docker.image.rootfs.diff.tar.gzip", "", packed}}, map[string]string{"base/a.yaml": "a"}, ""},
		"two folders of ORAS": {[]ociLayer{{flux, "base", packed}, {flux, "b", tarred(t, tar.Header{Name: "b/c", Linkname: "c"})}},
			map[string]string{"base/a.yaml": "a", "b/c": "c"}, ""},
		"two folders with one file":          {[]ociLayer{{flux, "a", packed}, {flux, "b", tarred(t, tar.Header{Name: "base/a.yaml", Linkname: "c"})}}, nil, "two files with the name"},
		"an unusable file beside an archive": {[]ociLayer{{flux, "", packed}, {text, "../b", []byte("b")}}, map[string]string{"base/a.yaml": "a"}, ""},
		"the root as a title":                {[]ociLayer{{text, ".", []byte("a")}}, nil, "a file without a name"},
	} {
		t.Run(name, func(t *testing.T) {
			source := OCI{URL: address, Digest: pushed(t, address, known, test.layers...)}
			artifact, err := source.With(Downloader{Registries: known}).Load(t.Context())
			if test.fails != "" {
				wantError(t, loadAll(t, source.With(Downloader{Registries: known})), test.fails)
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, read(t, artifact)); diff != "" || artifact.Revision != source.Digest || artifact.URL != address {
				t.Errorf("the artifact is %+v: %s", artifact, diff)
			}
		})
	}
	for name, test := range map[string]struct {
		source OCI
		want   string
	}{
		"a digest that is not": {OCI{URL: address, Digest: digestOf([]byte("x")), Access: Downloader{Registries: known}},
			"does not have this version"},
		"without a password": {OCI{URL: address, Digest: digestOf([]byte("y")),
			Access: Downloader{Registries: Registries{{URL: address, PlainHTTP: true}}}}, "401 Unauthorized"},
		"with a wrong password": {OCI{URL: address, Tag: "latest",
			Access: Downloader{Registries: Registries{{URL: address, PlainHTTP: true, Username: "me", Password: "wrong-one"}}}}, "401 Unauthorized"},
		"a repository that is not": {OCI{URL: address + "/none", Digest: digestOf([]byte("x")), Access: Downloader{Registries: known}},
			"has no such repository"},
		"nobody there": {OCI{URL: "oci://127.0.0.1:1/a", Digest: digestOf([]byte("x")),
			Access: Downloader{Registries: Registries{{URL: "oci://127.0.0.1:1", PlainHTTP: true}}}}, "refused"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := test.source.Load(t.Context())
			if err == nil || !strings.Contains(err.Error(), test.want) || !strings.Contains(err.Error(), test.source.URL) ||
				strings.Contains(err.Error(), "wrong-one") {
				t.Errorf("the error is %v, want %q", err, test.want)
			}
		})
	}
}

// Registries keep layers elsewhere, at URLs that are signed for whoever holds them.
func TestOCIShowsNoSignedURL(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	open := registry.New("", "")
	elsewhere := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) }))
	t.Cleanup(elsewhere.Close)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && strings.Contains(r.URL.Path, "/blobs/") {
			http.Redirect(w, r, elsewhere.URL+"/layer?signature=a-secret", http.StatusTemporaryRedirect)
			return
		}
		open.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	address := "oci://" + strings.TrimPrefix(server.URL, "http://") + "/app"
	known := Registries{{URL: address, PlainHTTP: true}}
	digest := pushed(t, address, known, ociLayer{"application/yaml", "a.yaml", []byte("a")})
	_, err := OCI{URL: address, Digest: digest, Access: Downloader{Registries: known}}.Load(t.Context())
	if err == nil || !strings.Contains(err.Error(), "403 Forbidden") || strings.Contains(err.Error(), "a-secret") {
		t.Errorf("the error is %v", err)
	}
}

func TestFoldersAndFilesOfORAS(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	want := map[string]string{"base/a.yaml": "a", "prod/b.yaml": "b", "extra.yaml": "c"}
	run(t, write(t, want), "oras", "push", "--plain-http", strings.TrimPrefix(address, ociScheme)+"/app:1", "base", "prod", "extra.yaml",
		"base/a.yaml")
	artifact, err := OCI{URL: address + "/app", Tag: "1", Access: Downloader{Registries: known}}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, read(t, artifact)); diff != "" || len(artifact.Notes) != 1 || !cmp.Equal(artifact.Attached, []string{"extra.yaml"}) {
		t.Errorf("the artifact is %+v: %s", artifact, diff)
	}
}

func TestAMissingTagWithoutPermissionToListTags(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	open := registry.New("", "")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/tags/list") {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		open.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	address := "oci://" + strings.TrimPrefix(server.URL, "http://") + "/app"
	known := Registries{{URL: address, PlainHTTP: true}}
	pushed(t, address, known, ociLayer{"application/yaml", "a.yaml", []byte("a")})

	_, err := OCI{URL: address, Tag: "mistyped", Access: Downloader{Registries: known}}.Load(t.Context())
	if err == nil || !strings.Contains(err.Error(), "has no such repository or version") {
		t.Errorf("the error is %v", err)
	}
}

func TestWhichLayersAreTooLarge(t *testing.T) {
	file := func(title string, size int64) ocispec.Descriptor {
		return ocispec.Descriptor{MediaType: "text/yaml", Size: size, Annotations: map[string]string{ocispec.AnnotationTitle: title}}
	}
	fetch := func(ocispec.Descriptor) ([]byte, error) { return nil, nil }
	for size, want := range map[int64]string{1: "", 2: "more than 256 MiB"} {
		_, err := joinLayers(t.Context(), []ocispec.Descriptor{file("a", maxArchive-1), file("b", size)}, "text/yaml", fetch)
		wantOutcome(t, err, want)
	}

	_, err := fetchLayer(t.Context(), newPublisher(t).repository, file("a", maxArchive+1))
	wantError(t, err, "larger than 256 MiB")
}

// A signature and a pin name the digest of a manifest, so the registry must not answer with another one.
func TestAManifestThatIsNotThatOfItsDigest(t *testing.T) {
	var isEdited atomic.Bool
	_, address, known := openRegistry(t, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if !isEdited.Load() || !strings.Contains(r.URL.Path, "/manifests/") {
				next.ServeHTTP(w, r)
				return
			}
			given := httptest.NewRecorder()
			next.ServeHTTP(given, r)
			maps.Copy(w.Header(), given.Header())
			_, _ = w.Write([]byte(strings.ReplaceAll(given.Body.String(), "a.yaml", "b.yaml")))
		})
	})
	digest := tagged(t, address+"/app", known, "a")
	isEdited.Store(true)

	access := Downloader{Registries: known}
	for name, from := range map[string]Source{
		"an artifact": OCI{URL: address + "/app", Digest: digest, Access: access},
		"a chart":     RepositoryChart{Repository: address, Name: "app", Access: access, pin: Pin{Revision: digest, Digest: digest}},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := from.Load(t.Context())
			wantError(t, err, "reading the manifest: mismatched digest")
		})
	}
}

func TestARegistryGetsTheHeadersOfItsBlock(t *testing.T) {
	for name, start := range map[string]func(http.Handler) *httptest.Server{"HTTP": httptest.NewServer, "HTTPS": httptest.NewTLSServer} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("DOCKER_CONFIG", t.TempDir())
			var got atomic.Value
			server := serving(t, start, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				got.Store(r.Header.Get("X-Token"))
				w.WriteHeader(http.StatusBadRequest)
			}))
			block := Registry{URL: ociScheme + server.Listener.Addr().String(), PlainHTTP: server.TLS == nil, Headers: map[string]string{"X-Token": "a"}}
			if server.TLS != nil {
				block.CACertificate = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
			}
			_, err := OCI{URL: block.URL + "/app", Tag: "latest", Access: Downloader{Registries: Registries{block}}}.Load(t.Context())
			if got.Load() != "a" {
				t.Errorf("it got %v: %v", got.Load(), err)
			}
		})
	}
}
