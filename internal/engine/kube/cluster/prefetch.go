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

// paired is a transport that requests /apis together with /api. The discovery client needs both,
// and asks for the second one only when it has the first.
type paired struct {
	next http.RoundTripper

	mu     sync.Mutex
	answer *answer
}

// answer is the answer to a request that was sent ahead.
type answer struct {
	path, accept string
	done         chan struct{}
	response     *http.Response
	err          error
}

// RoundTrip implements [http.RoundTripper].
func (t *paired) RoundTrip(request *http.Request) (*http.Response, error) {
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
		return t.next.RoundTrip(request)
	}
	ahead.response.Request = request
	return ahead.response, nil
}

// askAhead requests /apis with the headers of a request for /api.
func (t *paired) askAhead(request *http.Request) {
	// The context of the request ends with its own answer.
	second := request.Clone(context.WithoutCancel(request.Context()))
	second.URL.Path += "s"
	ahead := &answer{path: second.URL.Path, accept: request.Header.Get("Accept"), done: make(chan struct{})}
	t.mu.Lock()
	t.answer = ahead
	t.mu.Unlock()
	go func() {
		defer close(ahead.done)
		ahead.response, ahead.err = whole(t.next.RoundTrip(second)) //nolint:bodyclose // whole closes it
	}()
}
