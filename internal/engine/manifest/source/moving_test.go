package source

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/repo"
)

func TestNewest(t *testing.T) {
	names := []string{"1.0.0", "v1.2.0", "1.10.0", "latest", "2.0.0-rc.1", "1.10.1_build"}
	for constraint, want := range map[string]string{
		"1.x": "1.10.1_build", "~1.2": "v1.2.0", "< 1.10.0": "v1.2.0", ">= 2.0.0-0": "2.0.0-rc.1", "*": "1.10.1_build", "1.0.0": "1.0.0",
	} {
		if got, err := newest(names, constraint); err != nil || got != want {
			t.Errorf("%q gives %q, %v; want %q", constraint, got, err, want)
		}
	}
	_, err := newest(names, "3.x")
	wantError(t, err, `no version matches the range "3.x". Existing versions: 1.0.0, v1.2.0`)
	_, err = newest(names, "latest")
	wantError(t, err, "nor a range of versions")
}

// A version of a chart that is published while a plan waits changes nothing for it.
func TestRangeOfChartVersions(t *testing.T) {
	folder := t.TempDir()
	publish := func(version string) {
		name, content := packaged(t, page(version))
		if err := os.WriteFile(filepath.Join(folder, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
		index, err := repo.IndexDirectory(folder, "")
		if err == nil {
			err = index.WriteFile(filepath.Join(folder, "index.yaml"), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	publish("1.0.0")
	server := httptest.NewServer(http.FileServer(http.Dir(folder)))
	t.Cleanup(server.Close)
	chart := RepositoryChart{Repository: server.URL, Name: "page", Version: "^1"}
	pin, err := chart.Resolve(t.Context())
	if err != nil || !chart.Reference().Loose || pin.Revision != "1.0.0" {
		t.Fatalf("the range means %+v, %v", pin, err)
	}
	publish("1.1.0")
	artifact, err := chart.At(pin).Load(t.Context())
	if err != nil || artifact.Revision != "1.0.0" {
		t.Errorf("the pin gives %+v, %v", artifact, err)
	}
	if moved, err := chart.Resolve(t.Context()); err != nil || moved.Revision != "1.1.0" || moved.Reference != pin.Reference {
		t.Errorf("the range means %+v, %v now", moved, err)
	}
	// Published again, under the same version.
	_, other := packaged(t, map[string]string{"Chart.yaml": "{apiVersion: v2, name: page, version: 1.1.0, description: another}"})
	pin = Pin{Revision: "1.1.0", Digest: digestOf(other)}
	_, err = chart.At(pin).Load(t.Context())
	wantError(t, err, "version 1.1.0 was published again with different content: expected digest "+pin.Digest)
}

// What is there is fetched once, and an index is only asked whether it still holds.
func TestCacheSavesRequests(t *testing.T) {
	var whole, asked atomic.Int64
	server := pages(t, httptest.NewServer, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			given := httptest.NewRecorder()
			given.Header().Set("ETag", `"`+r.URL.Path+`"`)
			w.Header().Set("ETag", `"`+r.URL.Path+`"`)
			next.ServeHTTP(given, r)
			asked.Add(1)
			if given.Code == http.StatusOK {
				whole.Add(1)
			}
			w.WriteHeader(given.Code)
			_, _ = w.Write(given.Body.Bytes())
		})
	})
	access := Downloader{Cache: NewCache(t.TempDir())}
	for range 3 {
		chart := RepositoryChart{Repository: server.URL, Name: "page", Version: "1.0.0", Access: access}
		pin, err := chart.Resolve(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		// As another process would.
		artifacts.values.Delete(chart.address() + "@" + pin.Digest)
		if _, err := chart.At(pin).Load(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	// The first time the index is asked for once more, to find the archive.
	if whole.Load() != 2 || asked.Load() != 5 {
		t.Errorf("%d requests, %d of them with content; want 5 and 2", asked.Load(), whole.Load())
	}
}

func TestCache(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "sources")
	cache := NewCache(dir)
	cache.limit = 1000
	if _, ok := cache.Get("a"); ok {
		t.Error("an empty cache has something")
	}
	old := time.Now().Add(-time.Hour)
	for _, key := range []string{"a", "b", "c", "d"} {
		cache.Put(key, bytes.Repeat([]byte(key), 230))
		if err := os.Chtimes(cache.pathOf(key), old, old); err != nil {
			t.Fatal(err)
		}
		// What is used stays.
		if content, ok := cache.Get("a"); !ok || string(content) != strings.Repeat("a", 230) {
			t.Errorf("after %s, a is %q, %v", key, content, ok)
		}
	}
	var kept []string
	for _, key := range []string{"a", "b", "c", "d"} {
		if _, ok := cache.Get(key); ok {
			kept = append(kept, key)
		}
	}
	if len(kept) != 3 {
		t.Errorf("the cache of 1000 bytes keeps %v of 262 bytes each", kept)
	}
	if err := os.WriteFile(cache.pathOf("a"), bytes.Repeat([]byte("x"), 300), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, ok := cache.Get("a"); ok {
		t.Error("what was damaged is used")
	}
	if diff := cmp.Diff(0o700, int(stat(t, dir).Mode().Perm())); diff != "" && runtime.GOOS != "windows" { // Windows has no such modes.
		t.Errorf("others can read the cache: %s", diff)
	}
}

func TestAFileInUseCanLeaveTheCache(t *testing.T) {
	cache := NewCache(t.TempDir())
	cache.Put("a", []byte("content"))
	stored, err := cache.open("a")
	if err != nil {
		t.Fatal(err)
	}
	defer stored.file.Close()
	if err := os.Remove(cache.pathOf("a")); err != nil {
		t.Fatal(err)
	}
	if content, err := io.ReadAll(stored); err != nil || string(content) != "content" {
		t.Errorf("got %q, %v", content, err)
	}
}

func stat(t *testing.T, path string) os.FileInfo {
	t.Helper()
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	return info
}

// Many components may want one source at the same time.
func TestASourceIsFetchedOnce(t *testing.T) {
	const many = 8
	var started sync.WaitGroup
	started.Add(many)
	var asked atomic.Int64
	content := []byte("kind: X")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		asked.Add(1)
		started.Wait()
		_, _ = w.Write(content)
	}))
	t.Cleanup(server.Close)
	done := make(chan error, many)
	for range many {
		go func() {
			started.Done()
			_, err := HTTP{URL: server.URL, Digest: digestOf(content)}.Load(t.Context())
			done <- err
		}()
	}
	for range many {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	if asked.Load() != 1 {
		t.Errorf("the server was asked %d times", asked.Load())
	}
}

// Who is interrupted takes nobody along who waits for the same source.
func TestAnInterruptionConcernsOne(t *testing.T) {
	interrupted, interrupt := context.WithCancel(t.Context())
	var asked atomic.Int64
	content := []byte("kind: X")
	arrived := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if asked.Add(1) == 1 {
			close(arrived)
			<-r.Context().Done()
			return
		}
		_, _ = w.Write(content)
	}))
	t.Cleanup(server.Close)
	source := HTTP{URL: server.URL, Digest: digestOf(content)}
	first, second := make(chan error, 1), make(chan error, 1)
	go func() { _, err := source.Load(interrupted); first <- err }()
	<-arrived
	go func() { _, err := source.Load(t.Context()); second <- err }()
	interrupt()
	if err := <-first; !errors.Is(err, context.Canceled) {
		t.Errorf("the one who is interrupted gets %v", err)
	}
	if err := <-second; err != nil {
		t.Error(err)
	}
}

func TestWhichReferencesAreExpectedToMove(t *testing.T) {
	const web = "https://example.com/a"
	for name, c := range map[string]struct {
		from             Moving
		isNamed, isLoose bool
	}{
		"a URL":                     {HTTP{URL: web}, true, true},
		"a URL with a digest":       {HTTP{URL: web, Digest: "sha256:a"}, false, false},
		"the URL of a chart":        {HTTP{URL: web, Chart: true}, true, false},
		"an artifact with a digest": {OCI{Digest: "sha256:a"}, false, false},
		"an artifact in a version":  {OCI{Version: "1.0.0"}, true, false},
		"an artifact in a range":    {OCI{Version: "1.0"}, true, true},
		"a chart in a version":      {RepositoryChart{Version: "v1.0.0"}, true, false},
		"the installed chart":       {RepositoryChart{Installed: "1.0.0"}, true, false},
		"a chart with a digest":     {RepositoryChart{Digest: "sha256:a"}, true, false},
		"the latest chart":          {RepositoryChart{}, true, true},
	} {
		if got := c.from.Reference(); (got.Name != "") != c.isNamed || got.Loose != c.isLoose {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestWhichSettingsMakeAURLAnotherReference(t *testing.T) {
	const web = "https://example.com/a"
	for want, from := range map[string]HTTP{
		web:                          {},
		web + " (Accept: a)":         {Headers: map[string]string{"Accept": "a"}},
		web + " (digest in X-Sum)":   {DigestHeader: "X-Sum"},
		web + " (revision in X-Tag)": {RevisionHeader: "X-Tag"},
	} {
		from.URL = web
		if got := from.Reference().Name; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWhichErrorsSayThatAPinIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		digest string
		status statusError
		want   bool
	}{
		"the content is missing":  {"sha256:a", http.StatusNotFound, true},
		"it is gone":              {"sha256:a", http.StatusGone, true},
		"the server has an error": {"sha256:a", http.StatusInternalServerError, false},
		"no plan has used it":     {"", http.StatusNotFound, false},
	} {
		if got := explainLostPin(Pin{Digest: c.digest}, c.status); strings.Contains(got.Error(), "plan again") != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhatIsTooLargeForTheCache(t *testing.T) {
	cache := NewCache(t.TempDir())
	cache.limit = 1000
	for size, want := range map[int]bool{250: true, 251: false} {
		cache.Put(fmt.Sprint(size), make([]byte, size))
		if _, got := cache.Get(fmt.Sprint(size)); got != want {
			t.Errorf("%d bytes are kept: %t", size, got)
		}
	}
}

func TestWhichDownloadsAreCached(t *testing.T) {
	access := Downloader{Cache: NewCache(t.TempDir())}
	for _, step := range []struct {
		name, fetched string
		err           error
		want          string
	}{
		{"a download that breaks off", "half", io.ErrUnexpectedEOF, "half"},
		{"the next attempt", "whole", nil, "whole"},
		{"a later run", "other", nil, "whole"},
	} {
		got, err := access.cached("key", func() ([]byte, error) { return []byte(step.fetched), step.err })
		if string(got) != step.want || !errors.Is(err, step.err) {
			t.Errorf("%s: got %q, %v", step.name, got, err)
		}
	}
}

func TestATagIsOnlyCachedWithItsWholeContent(t *testing.T) {
	address := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("ETag", `"1"`)
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader("whole"))
	}))
	access := Downloader{Cache: NewCache(t.TempDir())}
	_, err := access.fetchCurrent(t.Context(), address, address, 1)
	wantError(t, err, "is larger than")
	if got, err := access.fetchCurrent(t.Context(), address, address, maxPage); string(got) != "whole" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}
