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
		// That is what an http.Client without a transport uses.
		next = http.DefaultTransport
	}
	retrying.Transport = &apisPrefetcher{next: retryTransport{next}}
	return discovery.NewDiscoveryClientForConfigAndClient(config, &retrying)
}

// retryTransport repeats reading requests, as [retry] does. It makes only a few attempts: one broken aggregated API
// server must not delay the others.
type retryTransport struct{ next http.RoundTripper }

const discoveryAttempts = 4

// RoundTrip implements [http.RoundTripper].
func (t retryTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	return throughOutage(request.Context(),
		func() (*http.Response, error) { return t.sendBriefly(request) },
		func(response *http.Response, err error) bool {
			return IsOutage(err) || (err == nil && response.StatusCode >= http.StatusInternalServerError)
		})
}

// sendBriefly makes the attempts that need no wait for the API server.
func (t retryTransport) sendBriefly(request *http.Request) (*http.Response, error) {
	pace := backoff()
	for attempt := 1; ; attempt++ {
		response, err := bufferBody(t.next.RoundTrip(request))
		if attempt == discoveryAttempts || !isWorthRetrying(response, err, attempt) {
			return response, err
		}

		select {
		case <-request.Context().Done():
			return nil, request.Context().Err()
		case <-time.After(pace.Step()):
		}
	}
}

// bufferBody reads the body of a response into memory, so that a broken stream is an error of the request. It takes
// the two results of a RoundTrip.
func bufferBody(response *http.Response, err error) (*http.Response, error) {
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

// isWorthRetrying reports whether repeating a reading request may give another answer.
func isWorthRetrying(response *http.Response, err error, attempt int) bool {
	if err != nil {
		return retryable(err, attempt)
	}

	switch response.StatusCode {
	case http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusBadGateway, http.StatusServiceUnavailable,
		http.StatusGatewayTimeout:
		return true
	case http.StatusUnauthorized:
		// One more attempt is enough: after a 401, the transport below gets new credentials if it can.
		return attempt < 2
	}
	return false
}
