package connect

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"

	"k8s.io/client-go/rest"
)

// LoginError says that a request was not sent, because there were no credentials for it. It says nothing
// about the cluster, so it does not wrap its cause, which can be a network error of an identity provider.
type LoginError struct {
	// Cause is what client-go says.
	Cause string
	// Output are the last lines that the credential plugin has printed to stderr, without credentials.
	Output []string
}

func (e *LoginError) Error() string { return e.Cause }

// NewHTTPClient returns the client for a configuration. If it cannot get credentials, its requests fail
// with a [*LoginError].
func NewHTTPClient(config *rest.Config) (*http.Client, error) {
	config = rest.CopyConfig(config)
	// client-go puts the transports that get credentials around this one.
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return sentMarker{next} })

	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, err
	}

	explainer := loginExplainer{next: transport, plugin: &credentialPlugin{config: config}}
	return &http.Client{Transport: explainer, Timeout: config.Timeout}, nil
}

// sentKey is the context key of the flag that [sentMarker] sets for [loginExplainer].
type sentKey struct{}

// sentMarker is a transport that notes that a request has got its credentials, and is on its way to the server.
type sentMarker struct{ next http.RoundTripper }

// RoundTrip implements [http.RoundTripper].
func (t sentMarker) RoundTrip(request *http.Request) (*http.Response, error) {
	if sent, ok := request.Context().Value(sentKey{}).(*atomic.Bool); ok {
		sent.Store(true)
	}
	return t.next.RoundTrip(request)
}

// loginExplainer is a transport that turns the error of a request into a [*LoginError] if the request has not reached
// [sentMarker]. Between the two, client-go only gets and adds credentials, and its errors have no type to tell.
type loginExplainer struct {
	next   http.RoundTripper
	plugin *credentialPlugin
}

// RoundTrip implements [http.RoundTripper].
func (t loginExplainer) RoundTrip(request *http.Request) (*http.Response, error) {
	ctx := request.Context()
	sent := new(atomic.Bool)
	response, err := t.next.RoundTrip(request.WithContext(context.WithValue(ctx, sentKey{}, sent)))

	// A request that its caller has cancelled may not have been sent either, but says nothing about the login.
	loginFailed := err != nil && !sent.Load() && ctx.Err() == nil
	if !loginFailed {
		return response, err
	}

	// Further lines are a general hint about plugins, or the whole answer of an identity provider.
	cause, _, _ := strings.Cut(strings.TrimPrefix(err.Error(), "getting credentials: "), "\n")
	if strings.HasPrefix(cause, "decoding stdout") {
		cause = "the output of the credential plugin is not a valid ExecCredential" // The decoder quotes the output.
	}
	return nil, &LoginError{Cause: t.plugin.mask(strings.TrimPrefix(cause, "exec: ")), Output: t.plugin.stderr(ctx)}
}
