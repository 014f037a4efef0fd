package source

import (
	"context"
	"encoding/pem"
	"errors"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/minio/minio-go/v7"

	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
)

// bucketOf is a server whose bucket has some files.
func bucketOf(t *testing.T, user string, files map[string]string) *bucket.Server {
	t.Helper()
	server, err := bucket.New(user)
	if err != nil {
		t.Fatal(err)
	}
	for key, text := range files {
		if err := server.Put(key, text); err != nil {
			t.Fatal(err)
		}
	}
	return server
}

// serving starts a server for the time of a test.
func serving(t *testing.T, start func(http.Handler) *httptest.Server, handler http.Handler) *httptest.Server {
	t.Helper()
	server := start(handler)
	t.Cleanup(server.Close)
	return server
}

func TestBucket(t *testing.T) {
	for _, name := range []string{"AWS_ACCESS_KEY_ID", "AWS_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY", "AWS_SECRET_KEY", "AWS_SESSION_TOKEN"} {
		t.Setenv(name, "")
	}
	files := map[string]string{"app.yaml": "a: 1", "web/": "", "web/web.yaml": "b: 2", "web/more/more.yaml": "c: 3", "website/other.yaml": "d: 4"}
	plain := serving(t, httptest.NewServer, bucketOf(t, "", files))
	guarded := serving(t, httptest.NewServer, bucketOf(t, "me", files))
	encrypted := serving(t, httptest.NewTLSServer, bucketOf(t, "", files))
	hostile := serving(t, httptest.NewServer, bucketOf(t, "", map[string]string{
		"a/../../x": "", "a//etc/passwd": "", "a/App.yaml": "", "a/app.yaml": "", "a/b": "", "a/b/c": "",
	}))
	large := serving(t, httptest.NewServer, bucketOf(t, "", map[string]string{"a": strings.Repeat("a", maxBytes), "b": "b"}))
	broken := serving(t, httptest.NewServer, brokenOff(bucketOf(t, "", files)))
	authority := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: encrypted.Certificate().Raw}))

	all := []string{"app.yaml", "web/more/more.yaml", "web/web.yaml", "website/other.yaml"}
	known := func(url, user string) Downloader {
		return Downloader{Registries: Registries{{URL: url, Username: user, Password: "a-password", Token: "a-token"}}}
	}
	for name, test := range map[string]struct {
		bucket Bucket
		files  []string
		says   []string
	}{
		"all of it": {Bucket{Endpoint: plain.URL, Name: bucket.Name}, all, nil},
		"a folder": {Bucket{Endpoint: plain.URL + "/", Name: bucket.Name, Prefix: "/web"},
			[]string{"more/more.yaml", "web.yaml"}, nil},
		"with an access key": {Bucket{Endpoint: guarded.URL, Name: bucket.Name, Access: known(guarded.URL+"/manifests", "me")}, all, nil},
		"with an authority": {Bucket{Endpoint: encrypted.URL, Name: bucket.Name,
			Access: Downloader{Registries: Registries{{URL: encrypted.URL, CACertificate: authority}}}}, all, nil},
		"without an access key": {Bucket{Endpoint: guarded.URL, Name: bucket.Name}, nil, []string{"403", "Set username (access key)"}},
		"with a wrong access key": {Bucket{Endpoint: guarded.URL, Name: bucket.Name, Access: known(guarded.URL, "you")}, nil,
			[]string{"403 InvalidAccessKeyId"}},
		"without an authority": {Bucket{Endpoint: encrypted.URL, Name: bucket.Name}, nil, []string{"certificate signed by unknown authority"}},
		"a bucket that is not": {Bucket{Endpoint: plain.URL, Name: "nothing"}, nil, []string{"the server has no bucket nothing"}},
		"a folder that is not": {Bucket{Endpoint: plain.URL, Name: bucket.Name, Prefix: "nothing"}, nil, []string{"contains no files"}},
		"more than fits":       {Bucket{Endpoint: large.URL, Name: bucket.Name}, nil, []string{"more than 64 MiB"}},
		"a download that breaks off": {Bucket{Endpoint: broken.URL, Name: bucket.Name, Prefix: "web/more"}, nil,
			[]string{"web/more/more.yaml: the download ended after 2 bytes"}},
		"no answer": {Bucket{Endpoint: silence(t), Name: bucket.Name, Region: "eu"}, nil, []string{"deadline exceeded"}},
		"names that lead elsewhere": {Bucket{Endpoint: hostile.URL, Name: bucket.Name, Prefix: "a"}, nil, []string{
			`"../../x" in the bucket`, `"/etc/passwd" in the bucket`, `differs from "App.yaml" only by case`, "the name is also the folder of",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			defer cancel()
			artifact, err := test.bucket.Load(ctx)
			if test.says != nil {
				wantError(t, err, append(test.says, test.bucket.String()+": ")...)
				if strings.Contains(err.Error(), "a-password") || strings.Contains(err.Error(), "a-token") {
					t.Errorf("the error shows a secret: %v", err)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.files, filesIn(t, artifact.FS)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// brokenOff gives two bytes of each file, and says that there are more.
func brokenOff(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, ".yaml") {
			next.ServeHTTP(w, r)
			return
		}
		given := httptest.NewRecorder()
		next.ServeHTTP(given, r)
		maps.Copy(w.Header(), given.Header())
		w.Header().Set("Content-Length", "4")
		_, _ = w.Write(given.Body.Bytes()[:2])
	})
}

func filesIn(t *testing.T, files fs.FS) []string {
	t.Helper()
	var names []string
	err := fs.WalkDir(files, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			names = append(names, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(names)
	return names
}

// What a bucket had when it was listed comes from the cache, or is an error: never its new files.
func TestBucketThatMoves(t *testing.T) {
	files := bucketOf(t, "", map[string]string{"a.yaml": "a: 1"})
	server := serving(t, httptest.NewServer, files)
	from := Bucket{Endpoint: server.URL, Name: bucket.Name, Access: Downloader{Cache: NewCache(t.TempDir())}}
	first, err := from.Resolve(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	before, err := from.At(first).Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := files.Put("a.yaml", "a: 2"); err != nil {
		t.Fatal(err)
	}
	second, err := from.Resolve(t.Context())
	if err != nil || second.Digest == first.Digest || second.Reference != first.Reference {
		t.Errorf("after a change it is %+v, %v; it was %+v", second, err, first)
	}
	// As another process would.
	artifacts.values.Delete(from.String() + "@" + first.Digest)
	again, err := from.At(first).Load(t.Context())
	if err != nil || wholeDigest(again) != wholeDigest(before) {
		t.Errorf("the former files are %+v, %v", again, err)
	}
	artifacts.values.Delete(from.String() + "@" + first.Digest)
	from.Access.Cache = nil
	_, err = from.At(first).Load(t.Context())
	wantError(t, err, "its files have changed in the meantime")
}

func TestAFileThatChangesAfterTheList(t *testing.T) {
	withoutLogins(t)
	for name, c := range map[string]struct {
		change func(*minio.ObjectInfo)
		want   string
	}{
		"it is as listed":    {func(*minio.ObjectInfo) {}, ""},
		"it is replaced":     {func(file *minio.ObjectInfo) { file.ETag = "former" }, "have changed in the meantime"},
		"it is deleted":      {func(file *minio.ObjectInfo) { file.Key = "gone.yaml" }, "have changed in the meantime"},
		"it has a byte more": {func(file *minio.ObjectInfo) { file.Size-- }, "expected 3 bytes"},
		"it has a byte less": {func(file *minio.ObjectInfo) { file.Size++ }, "expected 5 bytes"},
	} {
		t.Run(name, func(t *testing.T) {
			from := Bucket{Endpoint: serve(t, bucketOf(t, "", map[string]string{"a.yaml": "a: 1"})), Name: bucket.Name}
			client, listed, err := from.logInAndList(t.Context(), false)
			if err != nil {
				t.Fatal(err)
			}
			c.change(&listed[0])
			_, err = from.downloadFile(t.Context(), client, listed[0])
			wantOutcome(t, err, c.want)
		})
	}
}

func TestWhichResponsesOfABucketHaveALimit(t *testing.T) {
	server := serving(t, httptest.NewServer, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/missing" {
			w.WriteHeader(http.StatusNotFound)
		}
		_, _ = w.Write(make([]byte, maxPage+1))
	}))
	for name, c := range map[string]struct {
		path string
		want error
	}{
		"a large file":     {"/file", nil},
		"a list":           {"/?list-type=2", errResponseTooLarge},
		"a page of errors": {"/missing", errResponseTooLarge},
	} {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+c.path, nil)
		if err != nil {
			t.Fatal(err)
		}
		response, err := boundedAnswers{server.Client().Transport}.RoundTrip(request)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(io.Discard, response.Body); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v", name, err)
		}
		_ = response.Body.Close()
	}
}
