package source

import (
	"errors"
	"io"
	"net/http"
	"time"

	"github.com/hashicorp/go-retryablehttp"
	"oras.land/oras-go/v2/registry/remote/retry"
)

const (
	// maxRetries is how often a request is repeated after a temporary failure.
	maxRetries = 3
	// firstPause is the time before the first repetition. It doubles with each one.
	firstPause = 200 * time.Millisecond
	// maxPause is the longest Retry-After that the provider waits for.
	maxPause = 30 * time.Second
)

// retrying returns a transport that repeats requests after temporary failures.
func retrying(next http.RoundTripper) http.RoundTripper {
	policy := &retry.GenericPolicy{Retryable: isTemporary, Backoff: pause, MaxWait: maxPause, MaxRetry: maxRetries}
	return &retry.Transport{Base: next, Policy: func() retry.Policy { return policy }}
}

// isTemporary reports whether a request may succeed soon. A refused connection or an unknown host
// usually means a wrong address, and is reported immediately.
func isTemporary(resp *http.Response, err error) (bool, error) {
	switch {
	case errors.Is(err, io.EOF):
		// The server has closed the connection without an answer.
		return true, nil
	case err == nil && (resp.StatusCode == http.StatusNotImplemented || pause(0, resp) > maxPause):
		// Unlike other server errors, 501 is permanent. And a server that asks for a long pause would refuse an
		// earlier attempt.
		return false, nil
	}
	// This repeats timeouts, reset connections, and the statuses 408, 429 and 5xx.
	return retry.DefaultPredicate(resp, err)
}

// pause returns the time before the next attempt. Retry-After can contain seconds or a date.
func pause(attempt int, resp *http.Response) time.Duration {
	return retryablehttp.DefaultBackoff(firstPause, maxPause, attempt, resp)
}
