package source

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// indexServer serves an index with an ETag, and counts the requests.
type indexServer struct {
	*httptest.Server
	text                atomic.Pointer[string]
	requests, downloads atomic.Int64
}

func newIndexServer(t *testing.T, wrap func(http.Handler) http.Handler, versions ...string) *indexServer {
	t.Helper()
	s := &indexServer{}
	s.publish(versions...)
	var handler http.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.requests.Add(1)
		text := *s.text.Load()
		tag := fmt.Sprintf("%q", digestOf([]byte(text)))
		w.Header().Set("ETag", tag)
		if r.Header.Get("If-None-Match") == tag {
			w.WriteHeader(http.StatusNotModified)
			return
		}
		s.downloads.Add(1)
		_, _ = io.WriteString(w, text)
	})
	if wrap != nil {
		handler = wrap(handler)
	}
	s.Server = httptest.NewServer(handler)
	t.Cleanup(s.Close)
	return s
}

func (s *indexServer) publish(versions ...string) {
	var text strings.Builder
	text.WriteString("apiVersion: v1\nentries:\n  page:\n  - null\n  - {urls: [nameless.tgz]}\n")
	for _, version := range versions {
		fmt.Fprintf(&text, "  - {name: page, version: %s, urls: [page.tgz], digest: abc}\n", version)
	}
	s.text.Store(new(text.String()))
}

func (s *indexServer) expect(t *testing.T, access Downloader, wanted, version string) {
	t.Helper()
	pin, err := RepositoryChart{Repository: s.URL, Name: "page", Version: wanted, Access: access}.Resolve(t.Context())
	if err != nil || pin.Revision != version || pin.Digest != "sha256:abc" {
		t.Errorf("%q leads to %+v (%v), want %s", wanted, pin, err, version)
	}
}

func TestARunReadsAnIndexOnce(t *testing.T) {
	server, cache := newIndexServer(t, nil, "1.0.0", "1.10.0", "1.9.0"), NewCache(t.TempDir())
	run := func(latest string, requests, downloads int64) {
		t.Helper()
		access := Downloader{Cache: cache, Indexes: new(Indexes)}
		var components sync.WaitGroup
		for range 16 {
			components.Go(func() {
				server.expect(t, access, "1.0.0", "1.0.0")
				server.expect(t, access, "^1", latest)
			})
		}
		components.Wait()
		if asked, sent := server.requests.Swap(0), server.downloads.Swap(0); asked != requests || sent != downloads {
			t.Errorf("%d requests and %d downloads, want %d and %d", asked, sent, requests, downloads)
		}
	}
	run("1.10.0", 1, 1)
	run("1.10.0", 1, 0)
	server.publish("1.0.0", "1.11.0")
	run("1.11.0", 1, 1)
}

func TestARunFindsAVersionThatItHasPublished(t *testing.T) {
	server, access := newIndexServer(t, nil, "1.0.0"), Downloader{Indexes: new(Indexes)}
	server.expect(t, access, "1.0.0", "1.0.0")
	server.publish("1.0.0", "2.0.0")
	server.expect(t, access, "2.0.0", "2.0.0")
	server.expect(t, access, "2.0.0", "2.0.0")
	if asked := server.requests.Load(); asked != 2 {
		t.Errorf("%d requests, want 2", asked)
	}
}

func TestAnIndexIsOnlySharedWithTheSameCredentials(t *testing.T) {
	server, indexes, cache := newIndexServer(t, asksForPassword, "1.0.0"), new(Indexes), NewCache(t.TempDir())
	with := func(password string) Downloader {
		return Downloader{Registries: Registries{{URL: server.URL, Username: "me", Password: password}}, Indexes: indexes, Cache: cache}
	}
	server.expect(t, with("a-password"), "1.0.0", "1.0.0")
	_, err := RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0", Access: with("another")}.Resolve(t.Context())
	if err == nil || !strings.Contains(err.Error(), "401") {
		t.Errorf("the error is %v", err)
	}
}

func TestWhichEntryOfAnIndexIsChosen(t *testing.T) {
	var parsed index
	const text = "{entries: {page: [{version: 1.0.0}, {version: nightly}, {urls: [a.tgz]}, null], lone: [{version: nightly}]}}"
	if err := object.UnmarshalYAML([]byte(text), &parsed); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct{ chart, version, want, refusal string }{
		"no version is given":            {"page", "", "1.0.0", ""},
		"a version that is no range":     {"page", "nightly", "nightly", ""},
		"that version is the only one":   {"lone", "nightly", "nightly", ""},
		"the repository lacks it":        {"page", "2.0.0", "", "does not have this version; it has: 1.0.0, nightly"},
		"the chart's name is misspelled": {"pgae", "", "", "no such chart; it has: lone, page"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := parsed.choose(c.chart, c.version)
			wantOutcome(t, err, c.refusal)
			if err == nil && got.Version != c.want {
				t.Errorf("got %q", got.Version)
			}
		})
	}
}
