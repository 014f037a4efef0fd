package source

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// page of a server that changes, with what it was asked.
type changing struct {
	sync.Mutex
	content string
	headers map[string]string
	refuses string // a method
	asked   []string
}

func (c *changing) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.Lock()
	defer c.Unlock()
	c.asked = append(c.asked, r.Method)
	for name, value := range c.headers {
		w.Header().Set(name, value)
	}
	switch {
	case r.Method == c.refuses:
		w.WriteHeader(http.StatusForbidden)
	case c.content == "":
		w.WriteHeader(http.StatusNotFound)
	default:
		_, _ = w.Write([]byte(c.content))
	}
}

// becomes changes the content, and returns the methods of the requests since the last change.
func (c *changing) becomes(content string, headers map[string]string) []string {
	c.Lock()
	defer c.Unlock()
	asked := c.asked
	c.asked, c.content, c.headers = nil, content, headers
	return asked
}

func serve(t *testing.T, handler http.Handler) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

// resolved is what a moving source means now.
func resolved(t *testing.T, from Moving) Pin {
	t.Helper()
	pin, err := from.Resolve(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return pin
}

// The server says by HEAD whether something changed, and only then the file is fetched.
func TestMovingHTTP(t *testing.T) {
	for name, test := range map[string]struct {
		source       HTTP
		headers      [2]map[string]string
		refuses      string
		revisions    [2]string
		first, again []string
	}{
		"with an ETag": {
			HTTP{}, [2]map[string]string{{"ETag": `"a-1"`}, {"ETag": `W/"a-2"`}}, "", [2]string{"a-1", "a-2"}, []string{"HEAD", "GET"}, []string{"HEAD"},
		},
		"with headers of its own": {
			HTTP{DigestHeader: "X-Checksum", RevisionHeader: "X-Version"},
			[2]map[string]string{{"X-Checksum": "1", "X-Version": "v1"}, {"X-Checksum": "2", "X-Version": "v2"}}, "",
			[2]string{"v1", "v2"}, []string{"HEAD", "GET"}, []string{"HEAD"},
		},
		"with neither": {
			HTTP{}, [2]map[string]string{}, "", [2]string{digestOf([]byte("one")), digestOf([]byte("two"))}, []string{"HEAD", "GET"},
			[]string{"HEAD", "GET"},
		},
		"without HEAD": {
			HTTP{}, [2]map[string]string{{"ETag": `"1"`}, {"ETag": `"2"`}}, "HEAD", [2]string{"1", "2"}, []string{"HEAD", "GET"},
			[]string{"HEAD", "GET"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			server := &changing{content: "one", headers: test.headers[0], refuses: test.refuses}
			from := test.source
			from.URL, from.Access.Cache = serve(t, server)+"/app.yaml", NewCache(t.TempDir())
			pin := resolved(t, from)
			if diff := cmp.Diff(Pin{Reference: from.Reference().Name, Revision: test.revisions[0], Digest: digestOf([]byte("one"))},
				pin); diff != "" || !from.Reference().Loose {
				t.Errorf("the pin is another one: %s", diff)
			}
			if diff := cmp.Diff(test.first, server.becomes("one", test.headers[0])); diff != "" {
				t.Errorf("the first look: %s", diff)
			}
			if diff := cmp.Diff(pin, resolved(t, from)); diff != "" {
				t.Errorf("the pin moved though nothing changed: %s", diff)
			}
			if diff := cmp.Diff(test.again, server.becomes("two", test.headers[1])); diff != "" {
				t.Errorf("another look: %s", diff)
			}
			artifact, err := from.At(pin).Load(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(map[string]string{"app.yaml": "one"}, read(t, artifact)); diff != "" || artifact.Revision != test.revisions[0] {
				t.Errorf("the pin gives %s: %s", artifact.Revision, diff)
			}
			if moved := resolved(t, from); moved.Revision != test.revisions[1] || moved.Digest != digestOf([]byte("two")) {
				t.Errorf("after the change it is at %+v", moved)
			}
		})
	}
}

// Without the cache of the plan, an apply gets the same content or an error that helps.
func TestMovingHTTPFailures(t *testing.T) {
	server := &changing{content: "one"}
	from := HTTP{URL: serve(t, server)}
	pin := resolved(t, from)
	for name, test := range map[string]struct{ content, want string }{
		"other content": {"two", "the file has changed: expected digest " + pin.Digest + ", got " + digestOf([]byte("two")) + ". The plan used " +
			pin.Revision + ", which is not cached on this machine"},
		"no content": {"", "the server returned 404 Not Found. The plan used " + pin.Revision + ", which is not cached on this machine"},
	} {
		t.Run(name, func(t *testing.T) {
			server.becomes(test.content, nil)
			_, err := from.At(pin).Load(t.Context())
			wantError(t, err, from.URL+": "+test.want)
		})
	}
	guarded := serve(t, asksForPassword(&changing{content: "one"}))
	encrypted := httptest.NewTLSServer(&changing{content: "one"})
	t.Cleanup(encrypted.Close)
	broken := serve(t, &changing{content: "one", headers: map[string]string{"Content-Length": "100"}})
	for name, test := range map[string]struct {
		source HTTP
		want   string
	}{
		"a wrong password": {HTTP{URL: guarded,
			Access: Downloader{Registries: Registries{{URL: guarded, Username: "me", Password: "wrong-one"}}}}, "401 Unauthorized"},
		"an unknown authority":       {HTTP{URL: encrypted.URL}, "unknown authority"},
		"a download that breaks off": {HTTP{URL: broken}, "ended after 3 bytes"},
		"no answer":                  {HTTP{URL: silence(t)}, "deadline exceeded"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			_, err := test.source.Resolve(ctx)
			if err == nil || !strings.Contains(err.Error(), test.want) || !strings.Contains(err.Error(), test.source.URL) ||
				strings.Contains(err.Error(), "wrong-one") {
				t.Errorf("the error is %v, want %q", err, test.want)
			}
		})
	}
}

// Headers of the source go along; those of the registry do, too, but to no other host.
func TestHeaders(t *testing.T) {
	seen := map[string]http.Header{}
	note := func(name string, next http.Handler) string {
		return serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			seen[name] = r.Header
			next.ServeHTTP(w, r)
		}))
	}
	elsewhere := note("elsewhere", &changing{content: "kind: X"})
	address := note("here", http.RedirectHandler(elsewhere, http.StatusFound))
	from := HTTP{URL: address, Headers: map[string]string{"Accept": "text/yaml"},
		Access: Downloader{Registries: Registries{{URL: address, Headers: map[string]string{"Private-Token": "a-secret"}}}}}
	if _, err := from.Load(t.Context()); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string][2]string{"here": {"text/yaml", "a-secret"}, "elsewhere": {"text/yaml", ""}} {
		if diff := cmp.Diff(want, [2]string{seen[name].Get("Accept"), seen[name].Get("Private-Token")}); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
	if diff := cmp.Diff([]string{"a-secret"}, from.Access.Secrets()); diff != "" {
		t.Errorf("the secrets: %s", diff)
	}
}
