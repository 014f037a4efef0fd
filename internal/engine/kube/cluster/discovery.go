package cluster

import (
	"bytes"
	"io"
	"net/http"
	"time"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// newDiscovery returns the client for discovery and schemas. The libraries that use it give up at
// the first error, so it repeats requests beneath them.
func newDiscovery(config *rest.Config, client *http.Client) (*discovery.DiscoveryClient, error) {
	retrying := *client
	next := client.Transport
	if next == nil {
		next = http.DefaultTransport
	}
	retrying.Transport = &paired{next: repeated{next}}
	return discovery.NewDiscoveryClientForConfigAndClient(config, &retrying)
}

// repeated is a transport that repeats reading requests, as [retry] does. It makes only a few
// attempts: one broken aggregated API server must not delay the others.
type repeated struct{ next http.RoundTripper }

const discoveryAttempts = 4

// RoundTrip implements [http.RoundTripper].
func (t repeated) RoundTrip(request *http.Request) (*http.Response, error) {
	pace := backoff()
	for attempt := 1; ; attempt++ {
		response, err := whole(t.next.RoundTrip(request))
		if attempt == discoveryAttempts || !isPassing(response, err, attempt) {
			return response, err
		}
		select {
		case <-request.Context().Done():
			return nil, request.Context().Err()
		case <-time.After(pace.Step()):
		}
	}
}

// whole reads the body of a response into memory, so that a broken stream is an error of the request.
func whole(response *http.Response, err error) (*http.Response, error) {
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(content))
	return response, nil
}

// isPassing reports whether repeating a reading request may give another answer.
func isPassing(response *http.Response, err error, attempt int) bool {
	if err != nil {
		return retryable(err, attempt)
	}
	switch response.StatusCode {
	case http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusBadGateway, http.StatusServiceUnavailable,
		http.StatusGatewayTimeout:
		return true
	case http.StatusUnauthorized:
		return attempt < 2
	}
	return false
}
