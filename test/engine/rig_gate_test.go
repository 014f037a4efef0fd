package engine_test

import (
	"context"
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// gate is a proxy between engines and the API server. A test decides what
// becomes of each request.
type faultyGate struct {
	server *httptest.Server

	mu     sync.Mutex
	behind http.Handler
	seen   []string
	// at is the request, counted from 1, that fault answers; 0 for none.
	at    int
	fault disturbance
	hit   string
	// closed: nobody is behind the gate; last is the request after which it closes.
	closed  bool
	last    func(string) bool
	dropped int
}

// fault is what can happen to a request. forward lets it pass.
type disturbance struct {
	name   string
	answer func(w http.ResponseWriter, r *http.Request, forward http.Handler)
	// resets says that the client gets no answer, because the connection is closed.
	resets bool
}

// newGate starts a proxy in front of the rig's cluster.
func (r *rig) newGate() *faultyGate {
	r.Helper()
	g := &faultyGate{}
	g.leadTo(r, r.config())
	g.server = httptest.NewTLSServer(g)
	g.server.Config.ErrorLog = log.New(io.Discard, "", 0)
	r.Cleanup(func() {
		g.server.CloseClientConnections()
		g.server.Close()
	})
	return g
}

// leadTo puts a cluster behind the gate.
func (g *faultyGate) leadTo(r *rig, config *rest.Config) {
	r.Helper()
	transport, err := rest.TransportFor(config)
	if err != nil {
		r.Fatal(err)
	}
	target, err := url.Parse(config.Host)
	if err != nil {
		r.Fatal(err)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.behind = &httputil.ReverseProxy{
		Rewrite:   func(p *httputil.ProxyRequest) { p.SetURL(target) },
		Transport: transport, FlushInterval: -1, ErrorLog: log.New(io.Discard, "", 0),
	}
}

// engine is a new engine that reaches the cluster through the gate, as that of a
// new process.
func (g *faultyGate) engine(r *rig) *engine.Engine {
	r.Helper()
	return r.newEngine(engine.Options{}, func(config *rest.Config) {
		*config = rest.Config{Host: g.server.URL, UserAgent: config.UserAgent, QPS: -1, WarningHandler: rest.NoWarnings{},
			WrapTransport: config.WrapTransport,
			TLSClientConfig: rest.TLSClientConfig{
				CAData: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: g.server.Certificate().Raw}),
			}}
	})
}

// arm lets a fault happen to the n-th request from now on; none for 0.
func (g *faultyGate) arm(n int, f disturbance) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.seen, g.at, g.fault, g.hit = nil, n, f, ""
}

// close takes the cluster away, or brings it back. Open connections break.
func (g *faultyGate) close(closed bool) {
	g.mu.Lock()
	g.closed, g.last, g.dropped = closed, nil, 0
	g.mu.Unlock()
	if closed {
		g.server.CloseClientConnections()
	}
}

// closeAfter takes the cluster away after the first request that a condition
// holds for.
func (g *faultyGate) closeAfter(last func(string) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.last = last
}

// throttle refuses all requests from now on whose URL contains a text.
func (g *faultyGate) throttle(part string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	busy, behind := errorAnswer("429", http.StatusTooManyRequests, "TooManyRequests"), g.behind
	g.behind = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.RequestURI(), part) {
			busy.answer(w, r, nil)
			return
		}
		behind.ServeHTTP(w, r)
	})
}

// refused is how many requests came since the gate was closed.
func (g *faultyGate) refused() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.dropped
}

// requests are those since the gate was armed.
func (g *faultyGate) requests() []string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.seen
}

// hits is the request that the fault happened to; empty if none came so far.
func (g *faultyGate) hits() string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hit
}

// ServeHTTP lets a request pass, or the fault happen.
func (g *faultyGate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.mu.Lock()
	g.seen = append(g.seen, r.Method+" "+r.URL.RequestURI())
	answer, behind, closed := g.fault.answer, g.behind, g.closed
	if closed {
		g.dropped++
	}
	g.closed = closed || g.last != nil && g.last(r.Method+" "+r.URL.RequestURI())
	hit := len(g.seen) == g.at
	if hit {
		g.hit = r.Method + " " + r.URL.RequestURI()
	}
	g.mu.Unlock()
	if closed {
		reset(w)
		return
	}
	if !hit {
		behind.ServeHTTP(w, r)
		return
	}
	answer(w, r, behind)
}

// errorAnswer is a fault that is an answer of the API server.
func errorAnswer(name string, code int, reason string) disturbance {
	return disturbance{name: name, answer: func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "application/json")
		if code == http.StatusTooManyRequests {
			w.Header().Set("Retry-After", "1")
		}
		w.WriteHeader(code)
		_, _ = fmt.Fprintf(w, `{"kind":"Status","apiVersion":"v1","status":"Failure","message":"an injected fault","reason":%q,"code":%d}`,
			reason, code)
	}}
}

// reset closes the connection as a host does that went down.
func reset(w http.ResponseWriter) {
	connection, _, err := w.(http.Hijacker).Hijack()
	if err != nil {
		return
	}
	if secure, ok := connection.(*tls.Conn); ok {
		if plain, ok := secure.NetConn().(*net.TCPConn); ok {
			_ = plain.SetLinger(0)
			_ = plain.Close()
		}
	}
	_ = connection.Close()
}

// faults are what the API server, or what stands before it, can do to a request.
var faults = []disturbance{
	errorAnswer("429", http.StatusTooManyRequests, "TooManyRequests"),
	errorAnswer("500 with a reason", http.StatusInternalServerError, "InternalError"),
	errorAnswer("500 without a reason", http.StatusInternalServerError, ""),
	errorAnswer("503", http.StatusServiceUnavailable, "ServiceUnavailable"),
	{name: "reset before", resets: true, answer: func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { reset(w) }},
	{name: "reset after", resets: true, answer: func(w http.ResponseWriter, r *http.Request, forward http.Handler) {
		if r.URL.Query().Get("watch") == "" {
			forward.ServeHTTP(httptest.NewRecorder(), r)
		}
		reset(w)
	}},
	slowAnswer,
}

// slowAnswer is an answer that takes half a minute.
var slowAnswer = disturbance{name: "slow by 30 s", answer: func(w http.ResponseWriter, r *http.Request, forward http.Handler) {
	late, cancel := context.WithTimeout(r.Context(), 30*time.Second)
	defer cancel()
	<-late.Done()
	forward.ServeHTTP(w, r)
}}
