package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"k8s.io/client-go/rest"
)

// requestLimit is the time limit for every request, except watches and followed logs. API servers give up after a
// minute (--request-timeout); only a connection that broke unnoticed takes longer.
const requestLimit = 90 * time.Second

// errNoAnswer says that a request reached its time limit.
var errNoAnswer = errors.New("the API server did not answer")

// boundRequests returns a copy of a configuration whose requests have a time limit, except watches and followed logs.
// This includes the requests of the libraries that read discovery and schemas.
func boundRequests(config *rest.Config, limit time.Duration) *rest.Config {
	config = rest.CopyConfig(config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return timeoutTransport{next: next, limit: limit} })
	return config
}

// timeoutTransport gives a time limit to each request, including the reading of its answer.
type timeoutTransport struct {
	next  http.RoundTripper
	limit time.Duration
}

// RoundTrip implements [http.RoundTripper].
func (b timeoutTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	query := request.URL.Query()
	isEndlessStream := query.Get("watch") == "true" || query.Get("follow") == "true"
	if isEndlessStream {
		return b.next.RoundTrip(request)
	}

	ctx, cancel := context.WithTimeout(request.Context(), b.limit)
	response, err := b.next.RoundTrip(request.WithContext(ctx))
	if err != nil {
		err = b.explain(ctx, request.Context(), err)
		cancel()
		return nil, err
	}

	// The context must last until the caller has read and closed the body.
	response.Body = &boundedBody{
		ReadCloser: response.Body,
		cancel:     cancel,
		explain: func(err error) error {
			return b.explain(ctx, request.Context(), err)
		},
	}
	return response, nil
}

// explain returns [errNoAnswer] if the request's own time limit has ended it. If the caller's context has ended, or
// neither has, it returns err.
func (b timeoutTransport) explain(own, callers context.Context, err error) error {
	if own.Err() != nil && callers.Err() == nil {
		return fmt.Errorf("%w within %s", errNoAnswer, b.limit)
	}
	return err
}

// boundedBody is a response body that must be read within the time limit, too.
type boundedBody struct {
	io.ReadCloser
	cancel  context.CancelFunc
	explain func(error) error
}

// Read implements [io.Reader]. io.EOF is the normal end of the body, and stays as it is.
func (b *boundedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		err = b.explain(err)
	}
	return n, err
}

// Close closes the body, and releases the timer of the request.
func (b *boundedBody) Close() error {
	defer b.cancel()
	return b.ReadCloser.Close()
}
