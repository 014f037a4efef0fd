package cluster

import (
	"context"
	"net/http"
	"strings"
	"sync"
)

// Prefetch starts to read the served types and the list of their schemas, and returns immediately.
// Nearly every operation needs both. On a slow connection, each request that does not have to wait
// for another one saves time. Errors are ignored: whoever needs the answer asks again.
func (c *Catalog) Prefetch(ctx context.Context) {
	c.prefetch.Do(func() {
		ctx := context.WithoutCancel(ctx)
		go func() { _, _ = c.cached.ServerGroupsWithContext(ctx) }()
		go c.schemas.prefetch()
	})
}

// PrefetchVersion starts to read the version of the API server, and returns immediately.
func (c *Catalog) PrefetchVersion(ctx context.Context) {
	go func() { _, _ = c.Version(context.WithoutCancel(ctx)) }()
}

// apisPrefetcher is a transport that requests /apis together with /api, which saves a round trip. The discovery client
// needs both, and asks for the second one only when it has the first.
type apisPrefetcher struct {
	next http.RoundTripper

	mu sync.Mutex
	// answer is that for /apis, until the discovery client asks for it.
	answer *earlyAnswer
}

// earlyAnswer is the answer to a request that was sent ahead.
type earlyAnswer struct {
	path, accept string
	done         chan struct{}
	response     *http.Response
	err          error
}

// RoundTrip implements [http.RoundTripper]. A request for /api also starts that for /apis, and the next request for
// /apis gets its answer.
func (t *apisPrefetcher) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method != http.MethodGet {
		return t.next.RoundTrip(request)
	}
	if strings.HasSuffix(request.URL.Path, "/api") {
		t.askAhead(request)
		return t.next.RoundTrip(request)
	}

	t.mu.Lock()
	ahead := t.answer
	if ahead == nil || ahead.path != request.URL.Path || ahead.accept != request.Header.Get("Accept") {
		// This request was not sent ahead, or asks for another format.
		t.mu.Unlock()
		return t.next.RoundTrip(request)
	}
	t.answer = nil
	t.mu.Unlock()

	select {
	case <-ahead.done:
	case <-request.Context().Done():
		return nil, request.Context().Err()
	}
	if ahead.err != nil {
		// The early request has failed, so this one gets its own chance.
		return t.next.RoundTrip(request)
	}
	ahead.response.Request = request
	return ahead.response, nil
}

// askAhead requests /apis with the headers of a request for /api.
func (t *apisPrefetcher) askAhead(request *http.Request) {
	// The context of the request ends with its own answer.
	second := request.Clone(context.WithoutCancel(request.Context()))
	second.URL.Path += "s"
	ahead := &earlyAnswer{path: second.URL.Path, accept: request.Header.Get("Accept"), done: make(chan struct{})}
	t.mu.Lock()
	t.answer = ahead
	t.mu.Unlock()

	go func() {
		defer close(ahead.done)
		ahead.response, ahead.err = bufferBody(t.next.RoundTrip(second)) //nolint:bodyclose // bufferBody closes it
	}()
}
