package source

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// TestEndlessAnswers: a server that goes on and on is an error, long before it has
// filled the memory.
func TestEndlessAnswers(t *testing.T) {
	entry := func(i int) string { return fmt.Sprintf("<Contents><Key>folder%d/</Key><Size>0</Size></Contents>", i) }
	pages := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		page := strings.Builder{}
		for i := range 1000 {
			page.WriteString(entry(i))
		}
		_, _ = fmt.Fprintf(w,
			"<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>more</NextContinuationToken>%s</ListBucketResult>", page.String())
	}))
	defer pages.Close()
	page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, err := fmt.Fprint(w, "<ListBucketResult>")
		for i := 0; err == nil && r.Context().Err() == nil; i++ {
			_, err = fmt.Fprint(w, entry(i))
		}
	}))
	defer page.Close()
	registry := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/tags/list") {
			w.Header().Set("Link", "<"+r.URL.Path+"?n=1>; rel=\"next\"")
			_, _ = fmt.Fprint(w, `{"name": "app", "tags": []}`)
		}
	}))
	defer registry.Close()
	address := ociScheme + strings.TrimPrefix(registry.URL, "http://") + "/app"
	for name, test := range map[string]struct {
		source Moving
		want   string
	}{
		"a bucket with folders without end": {Bucket{Endpoint: pages.URL, Name: "files", Region: "eu"}, "more than 20000 files"},
		"a list of a bucket without end": {Bucket{Endpoint: page.URL, Name: "files", Region: "eu"},
			"the response of the server is larger than 4 MiB"},
		"a registry with lists of tags forever": {OCI{URL: address, Version: "1.x",
			Access: Downloader{Registries: Registries{{URL: address, PlainHTTP: true}}}}, "the repository has more than 100000 tags"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
			defer cancel()
			_, err := test.source.Resolve(ctx)
			wantError(t, err, test.want)
		})
	}
}
