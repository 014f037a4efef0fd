package connect

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"
)

// loginLimit is shorter than [requestLimit], so that a silent identity provider does not count as an
// unreachable cluster.
const loginLimit = 30 * time.Second

// tokenSource returns a token that is valid from now on, and the time at which it expires.
type tokenSource func(ctx context.Context, now time.Time) (string, time.Time, error)

// renewedToken is a bearer token that is replaced after half of its remaining life. All requests of a
// connection share it, because the API server verifies each new token with the identity provider.
type renewedToken struct {
	source tokenSource
	now    func() time.Time
	// renewing is a lock for which a request can stop waiting. Only its holder asks the source.
	renewing chan struct{}
	current  atomic.Pointer[issuedToken]
}

// issuedToken is a token with the time from which it is renewed, and the time at which it becomes invalid.
type issuedToken struct {
	text             string
	renewAt, expires time.Time
}

func newRenewedToken(source tokenSource) *renewedToken {
	return &renewedToken{source: source, now: time.Now, renewing: make(chan struct{}, 1)}
}

// get returns a valid token. If the source fails, the previous token stays in use until it expires.
func (r *renewedToken) get(ctx context.Context) (*issuedToken, error) {
	ctx, cancel := context.WithTimeout(ctx, loginLimit)
	defer cancel()

	select {
	case r.renewing <- struct{}{}:
		defer func() { <-r.renewing }()
	case <-ctx.Done():
		// Another request is still waiting for the source, or this one was cancelled.
		if token := r.current.Load(); token != nil && r.now().Before(token.expires) {
			return token, nil
		}
		return nil, &LoginError{Cause: "the login did not finish within " + loginLimit.String()}
	}

	previous := r.current.Load()
	// Round drops the monotonic clock, which stops while the machine sleeps.
	now := r.now().Round(0)
	if previous != nil && now.Before(previous.renewAt) {
		return previous, nil
	}

	text, expires, err := r.source(ctx, now)
	if err != nil {
		// The source may have taken long to fail, so read the clock again.
		now = r.now().Round(0)
		if previous == nil || !now.Before(previous.expires) {
			return nil, err
		}
		// Go on with the previous token, and try again after half of the time that it has left.
		text = previous.text
		expires = previous.expires
	}

	token := &issuedToken{text: text, renewAt: now.Add(expires.Sub(now) / 2), expires: expires}
	r.current.Store(token)
	return token, nil
}

// wrap returns a transport that sends the token.
func (r *renewedToken) wrap(next http.RoundTripper) http.RoundTripper {
	return bearerTransport{next, r}
}

// bearerTransport adds a [renewedToken] to each request.
type bearerTransport struct {
	next  http.RoundTripper
	token *renewedToken
}

// RoundTrip implements [http.RoundTripper]. It drops a rejected token, so that a retry gets a new one.
func (b bearerTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	ctx := request.Context()
	token, err := b.token.get(ctx)
	if err != nil {
		if request.Body != nil {
			_ = request.Body.Close() // A transport must close it. Nothing has read it.
		}
		if ctx.Err() != nil {
			// The request was cancelled or has timed out, which must not look like a failed login.
			return nil, ctx.Err()
		}
		return nil, err
	}

	request = request.Clone(ctx)
	request.Header.Set("Authorization", "Bearer "+token.text)
	response, err := b.next.RoundTrip(request)
	if err == nil && response.StatusCode == http.StatusUnauthorized {
		// Keep a newer token that another request has got in the meantime.
		b.token.current.CompareAndSwap(token, nil)
	}
	return response, err
}
