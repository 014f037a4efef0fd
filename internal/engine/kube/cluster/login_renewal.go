package cluster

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
	// renewing has room for the one request that asks the source.
	renewing chan struct{}
	current  atomic.Pointer[issuedToken]
}

type issuedToken struct {
	text           string
	renew, expires time.Time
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
		if token := r.current.Load(); token != nil && r.now().Before(token.expires) {
			return token, nil
		}
		return nil, &LoginError{Cause: "the login did not finish within " + loginLimit.String()}
	}
	// Round drops the monotonic clock, which stops while the machine sleeps.
	previous := r.current.Load()
	now := r.now().Round(0)
	if previous != nil && now.Before(previous.renew) {
		return previous, nil
	}
	text, expires, err := r.source(ctx, now)
	if err != nil {
		now = r.now().Round(0)
		if previous == nil || !now.Before(previous.expires) {
			return nil, err
		}
		text = previous.text
		expires = previous.expires
	}
	token := &issuedToken{text: text, renew: now.Add(expires.Sub(now) / 2), expires: expires}
	r.current.Store(token)
	return token, nil
}

// wrap returns a transport that sends the token.
func (r *renewedToken) wrap(next http.RoundTripper) http.RoundTripper { return bearer{next, r} }

type bearer struct {
	next  http.RoundTripper
	token *renewedToken
}

// RoundTrip implements [http.RoundTripper]. It drops a rejected token, so that a retry gets a new one.
func (b bearer) RoundTrip(request *http.Request) (*http.Response, error) {
	ctx := request.Context()
	token, err := b.token.get(ctx)
	if err != nil {
		if request.Body != nil {
			_ = request.Body.Close() // A transport must close it. Nothing has read it.
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return nil, err
	}
	request = request.Clone(ctx)
	request.Header.Set("Authorization", "Bearer "+token.text)
	response, err := b.next.RoundTrip(request)
	if err == nil && response.StatusCode == http.StatusUnauthorized {
		b.token.current.CompareAndSwap(token, nil)
	}
	return response, err
}
