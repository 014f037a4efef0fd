package source

import (
	"archive/tar"
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

// openRegistry is a registry without a password: its server, which a handler may spoil, and the beginning of
// its addresses.
func openRegistry(t *testing.T, spoil func(http.Handler) http.Handler) (server *httptest.Server, address string, known Registries) {
	t.Helper()
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	handler := registry.New("", "")
	if spoil != nil {
		handler = spoil(handler)
	}
	server = httptest.NewServer(handler)
	t.Cleanup(server.Close)
	address = ociScheme + strings.TrimPrefix(server.URL, "http://")
	return server, address, Registries{{URL: address, PlainHTTP: true}}
}

// tagged pushes an artifact with one file, and gives it tags.
func tagged(t *testing.T, address string, known Registries, text string, tags ...string) string {
	t.Helper()
	digest := pushed(t, address, known, ociLayer{"application/yaml", "a.yaml", []byte(text)})
	repository, err := known.ociRepository(address)
	if err != nil {
		t.Fatal(err)
	}
	for _, tag := range tags {
		at, err := repository.Resolve(t.Context(), digest)
		if err == nil {
			err = repository.Tag(t.Context(), at, tag)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return digest
}

// A tag and a range of versions are looked up once; what is pinned stays, also when the server is away.
func TestMovingOCI(t *testing.T) {
	for name, test := range map[string]struct {
		source      OCI
		first, then string
		loose       bool
	}{
		"a tag":                   {OCI{Tag: "latest"}, "latest", "latest", true},
		"a tag that is a version": {OCI{Tag: "v1.0.0"}, "v1.0.0", "v1.0.0", false},
		"a range":                 {OCI{Version: "~1"}, "v1.0.0", "1.1.0", true},
	} {
		t.Run(name, func(t *testing.T) {
			server, address, known := openRegistry(t, nil)
			from := test.source
			from.URL, from.Access = address+"/app", Downloader{Registries: known, Cache: NewCache(t.TempDir())}
			one := tagged(t, from.URL, known, "one", "v1.0.0", "latest")
			pin := resolved(t, from)
			if diff := cmp.Diff(Pin{Reference: from.Reference().Name, Revision: test.first + "@" + one, Digest: one}, pin); diff != "" ||
				from.Reference().Loose != test.loose {
				t.Errorf("the pin is another one: %s", diff)
			}
			two := tagged(t, from.URL, known, "two", "v1.0.0", "1.1.0", "latest", "2.0.0")
			if moved := resolved(t, from); moved.Revision != test.then+"@"+two {
				t.Errorf("after the change it is at %+v", moved)
			}
			load := func() {
				t.Helper()
				// As another process would.
				artifacts.values.Clear()
				artifact, err := from.At(pin).Load(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				if diff := cmp.Diff(map[string]string{"a.yaml": "one"}, read(t, artifact)); diff != "" || artifact.Revision != pin.Revision {
					t.Errorf("the pin gives %s: %s", artifact.Revision, diff)
				}
			}
			load()
			server.Close()
			load()
		})
	}
}

func TestOCIFailures(t *testing.T) {
	// ofLayers changes what the registry gives for layers.
	ofLayers := func(change func(w http.ResponseWriter, content []byte)) func(http.Handler) http.Handler {
		return func(next http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method != http.MethodGet || !strings.Contains(r.URL.Path, "/blobs/") {
					next.ServeHTTP(w, r)
					return
				}
				given := httptest.NewRecorder()
				next.ServeHTTP(given, r)
				change(w, given.Body.Bytes())
			})
		}
	}
	_, other, otherKnown := openRegistry(t, ofLayers(func(w http.ResponseWriter, _ []byte) { _, _ = w.Write([]byte("two")) }))
	_, broken, brokenKnown := openRegistry(t, ofLayers(func(w http.ResponseWriter, content []byte) {
		w.Header().Set("Content-Length", "3")
		_, _ = w.Write(content[:1])
	}))
	_, plain, known := openRegistry(t, nil)
	for address, known := range map[string]Registries{other: otherKnown, broken: brokenKnown, plain: known} {
		tagged(t, address+"/app", known, "one", "latest")
	}
	encrypted := httptest.NewTLSServer(registry.New("", ""))
	t.Cleanup(encrypted.Close)
	silent := ociScheme + strings.TrimPrefix(silence(t), "http://")
	gone := Pin{Revision: "latest@" + digestOf([]byte("x")), Digest: digestOf([]byte("x"))}
	for name, test := range map[string]struct {
		source OCI
		want   string
	}{
		"another content":            {OCI{URL: other + "/app", Tag: "latest", Access: Downloader{Registries: otherKnown}}, "mismatched digest"},
		"a download that breaks off": {OCI{URL: broken + "/app", Tag: "latest", Access: Downloader{Registries: brokenKnown}}, "unexpected EOF"},
		"an unknown authority": {OCI{URL: ociScheme + strings.TrimPrefix(encrypted.URL, "https://") + "/app", Tag: "latest"},
			"unknown authority"},
		"no answer": {OCI{URL: silent + "/app", Tag: "latest",
			Access: Downloader{Registries: Registries{{URL: silent, PlainHTTP: true}}}}, "deadline exceeded"},
		"a tag that is not": {OCI{URL: plain + "/app", Tag: "old", Access: Downloader{Registries: known}},
			"does not have this version; it has: latest"},
		"a range without a version": {OCI{URL: plain + "/app", Version: "1.x", Access: Downloader{Registries: known}},
			`no version matches the range "1.x". Existing versions: latest`},
		"what a plan was made of": {OCI{URL: plain + "/app", Tag: "latest", Access: Downloader{Registries: known}, pin: gone},
			"The plan used " + gone.Revision + ", which is not cached on this machine"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			_, err := test.source.Load(ctx)
			wantError(t, err, test.want)
			wantError(t, err, test.source.String()+": ")
		})
	}
}

// Of several archives the configuration chooses one, by the type of its layer.
func TestLayerOfAnArtifact(t *testing.T) {
	_, address, known := openRegistry(t, nil)
	packed := func(name string) []byte { return tarred(t, tar.Header{Name: name, Linkname: name}) }
	digest := pushed(t, address+"/app", known,
		ociLayer{"application/vnd.a.tar+gzip", "", packed("a")}, ociLayer{"application/vnd.b.tar+gzip", "", packed("b")},
		ociLayer{"application/vnd.c", "", packed("c")})
	for mediaType, want := range map[string]string{"application/vnd.a.tar+gzip": "a", "application/vnd.b.tar+gzip": "b",
		"application/vnd.c": "c"} {
		artifact, err := OCI{URL: address + "/app", Digest: digest, MediaType: mediaType, Access: Downloader{Registries: known}}.Load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(map[string]string{want: want}, read(t, artifact)); diff != "" {
			t.Errorf("%s: %s", mediaType, diff)
		}
	}
	_, err := OCI{URL: address + "/app", Digest: digest, MediaType: "application/vnd.d", Access: Downloader{Registries: known}}.Load(t.Context())
	wantError(t, err, "the artifact has no layer of type application/vnd.d. "+
		"Existing types: application/vnd.a.tar+gzip, application/vnd.b.tar+gzip, application/vnd.c")
}
