package source

import (
	"compress/gzip"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
)

// Cloudflare R2 compresses texts for clients that accept it, and then weakens their ETags.
func TestBucketThatCompresses(t *testing.T) {
	withoutLogins(t)
	files := bucketOf(t, "", map[string]string{"app.yaml": "a: 1"})
	server := serving(t, httptest.NewServer, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
			files.ServeHTTP(w, r)
			return
		}
		answer := httptest.NewRecorder()
		files.ServeHTTP(answer, r)
		maps.Copy(w.Header(), answer.Header())
		w.Header().Del("Content-Length")
		w.Header().Set("Content-Encoding", "gzip")
		w.Header().Set("ETag", "W/"+answer.Header().Get("ETag"))
		packer := gzip.NewWriter(w)
		_, _ = answer.Body.WriteTo(packer)
		_ = packer.Close()
	}))
	artifact, err := Bucket{Endpoint: server.URL, Name: bucket.Name}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if text, err := fs.ReadFile(artifact.FS, "app.yaml"); string(text) != "a: 1" {
		t.Errorf("got %q, %v", text, err)
	}
}
