package cluster

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(request *http.Request) (*http.Response, error) { return f(request) }

// The API server answers the request for /api only when it has the one for /apis: a client that waits
// for one before it sends the other gets no answer.
func TestTypesAreReadInOneRoundTrip(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	defer cancel()
	second := make(chan struct{})
	var requests atomic.Int32
	config := restConfig(t)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(request *http.Request) (*http.Response, error) {
			switch path := request.URL.Path; {
			case strings.HasSuffix(path, "/apis"):
				if requests.Add(1) == 1 {
					close(second)
				}
			case strings.HasSuffix(path, "/api"):
				select {
				case <-second:
				case <-request.Context().Done():
					return nil, request.Context().Err()
				}
			}
			return next.RoundTrip(request)
		})
	})
	c := connectTo(t, config)
	c.Catalog.Prefetch(ctx)
	for _, name := range []string{"ConfigMap", "Secret"} {
		if found, err := c.Catalog.TypeFor(ctx, corev1.SchemeGroupVersion.WithKind(name)); err != nil || !found.Namespaced {
			t.Fatalf("%s: got %v, %v", name, found, err)
		}
	}
	if versions, err := c.Catalog.APIVersions(ctx); err != nil || len(versions) < 20 {
		t.Errorf("got %d versions, %v", len(versions), err)
	}
	if n := requests.Load(); n != 1 {
		t.Errorf("/apis was requested %d times", n)
	}
	c.Catalog.ForgetTypes(ctx)
	if _, err := c.Catalog.TypeFor(ctx, corev1.SchemeGroupVersion.WithKind("Pod")); err != nil {
		t.Error(err)
	}
	if n := requests.Load(); n != 2 {
		t.Errorf("after ForgetTypes, /apis was requested %d times in all", n)
	}
}
