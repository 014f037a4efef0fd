package cluster

import (
	"net/http"
	"sync/atomic"
	"time"

	"k8s.io/client-go/rest"
)

// IsThrottled reports whether the API server has recently rejected requests because there were too
// many.
func (c *Cluster) IsThrottled() bool {
	return time.Since(time.Unix(0, c.throttle.last.Load())) < throttleMemory
}

// throttle remembers when an API server last rejected a request with "too many requests". Retries
// and watches hide these answers, also from the errors of operations that run out of time.
type throttle struct{ last atomic.Int64 }

// throttleMemory is how long a rejection counts. It outlasts the usual pauses of retries and watches.
const throttleMemory = time.Minute

// watch observes the answers to all requests that use a configuration.
func (t *throttle) watch(config *rest.Config) {
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return throttleObserver{next: next, by: t} })
}

// throttleObserver is a transport that notes the time of each answer "429 Too Many Requests".
type throttleObserver struct {
	next http.RoundTripper
	by   *throttle
}

// RoundTrip implements [http.RoundTripper].
func (t throttleObserver) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if err == nil && response.StatusCode == http.StatusTooManyRequests {
		t.by.last.Store(time.Now().UnixNano())
	}
	return response, err
}
