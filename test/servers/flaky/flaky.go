// Package flaky is a proxy for an API server that lets a share of the requests fail.
package flaky

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"sync"
	"testing/iotest"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
)

// Percent is the share of failing requests in the stories and the benchmark.
const Percent = 3

type fault string

const (
	none        fault = ""
	errorBefore fault = "500 before the request"
	errorAfter  fault = "500 after the request"
	throttled   fault = "429"
	unavailable fault = "503"
	lostAnswer  fault = "lost answer"
	cutAnswer   fault = "cut answer"
)

var faults = []fault{errorBefore, errorAfter, throttled, unavailable, lostAnswer, cutAnswer}

// A Proxy listens on loopback, and logs in for its clients.
type Proxy struct {
	server  *httptest.Server
	forward httputil.ReverseProxy
	percent int
	seed    uint64

	mu       sync.Mutex
	seen     map[string]int
	failures []string
}

// Start starts a proxy. The seed decides which requests fail, and how.
func Start(config *rest.Config, percent int, seed uint64) (*Proxy, error) {
	target, errURL := url.Parse(config.Host)
	transport, errTransport := rest.TransportFor(config)
	if err := errors.Join(errURL, errTransport); err != nil {
		return nil, err
	}
	p := &Proxy{percent: percent, seed: seed, seen: map[string]int{}, forward: httputil.ReverseProxy{
		Rewrite:   func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport: transport, FlushInterval: -1, ErrorLog: log.New(io.Discard, "", 0),
	}}
	p.server = httptest.NewServer(http.HandlerFunc(p.serve))
	return p, nil
}

// Close ends the proxy and its connections.
func (p *Proxy) Close() {
	p.server.CloseClientConnections()
	p.server.Close()
}

// Kubeconfig returns the content of a kubeconfig that leads through the proxy.
func (p *Proxy) Kubeconfig() []byte {
	return fmt.Appendf(nil, `apiVersion: v1
kind: Config
clusters: [{name: flaky, cluster: {server: %q}}]
contexts: [{name: flaky, context: {cluster: flaky, user: flaky}}]
users: [{name: flaky, user: {}}]
current-context: flaky
`, p.server.URL)
}

// Report returns the number of requests so far, and a line for each that has failed.
func (p *Proxy) Report() (requests int, failures []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, n := range p.seen {
		requests += n
	}
	return requests, slices.Clone(p.failures)
}

var namespaceInPath = regexp.MustCompile(`/namespaces/[^/]+`)

// draw depends on how often the same request was sent before. So a seed repeats its faults in another
// namespace, and when concurrent requests arrive in another order.
func (p *Proxy) draw(r *http.Request) fault {
	request := r.Method + " " + namespaceInPath.ReplaceAllString(r.URL.Path, "/namespaces/*")
	for _, option := range []string{"watch", "dryRun"} {
		if r.URL.Query().Has(option) {
			request += "?" + option
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.seen[request]++
	dice := rand.New(rand.NewChaCha8(sha256.Sum256(fmt.Appendln(nil, p.seed, request, p.seen[request]))))
	if dice.IntN(100) >= p.percent {
		return none
	}
	drawn := faults[dice.IntN(len(faults))]
	p.failures = append(p.failures, request+": "+string(drawn))
	return drawn
}

var errTimeout = errors.New("etcdserver: request timed out")

func (p *Proxy) serve(w http.ResponseWriter, r *http.Request) {
	switch p.draw(r) {
	case none:
		p.forward.ServeHTTP(w, r)
	case errorBefore:
		refuse(w, apierrors.NewInternalError(errTimeout))
	case errorAfter:
		p.deliver(r)
		refuse(w, apierrors.NewInternalError(errTimeout))
	case throttled:
		w.Header().Set("Retry-After", "1")
		refuse(w, apierrors.NewTooManyRequests("too many requests", 1))
	case unavailable:
		refuse(w, apierrors.NewServiceUnavailable("the server is shutting down"))
	case lostAnswer:
		p.deliver(r)
		panic(http.ErrAbortHandler)
	case cutAnswer:
		cutting := p.forward
		cutting.ModifyResponse = cut
		cutting.ServeHTTP(w, r)
	}
}

// deliver lets the API server carry out a request, and drops the answer. It does not wait for the end of a watch.
func (p *Proxy) deliver(r *http.Request) {
	dropping := p.forward
	dropping.ModifyResponse = func(*http.Response) error { return errTimeout }
	dropping.ServeHTTP(httptest.NewRecorder(), r)
}

// cut breaks the connection within the first object of an answer.
func cut(answer *http.Response) error {
	const kept = 20
	answer.Body = struct {
		io.Reader
		io.Closer
	}{io.MultiReader(io.LimitReader(answer.Body, kept), iotest.ErrReader(io.ErrUnexpectedEOF)), answer.Body}
	return nil
}

func refuse(w http.ResponseWriter, err *apierrors.StatusError) {
	status := err.Status()
	status.APIVersion, status.Kind = "v1", "Status"
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(int(status.Code))
	_ = json.NewEncoder(w).Encode(status) // The client may have left.
}
