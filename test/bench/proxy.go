package main

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// An observation is what a command has sent through a proxy.
type observation struct {
	took     time.Duration
	requests int
	// chain are the requests that waited for each other.
	chain []span
}

// A proxy stands before the API server and counts what passes. It signs in with the credentials of
// the kubeconfig it was started with; who comes through it needs none.
type proxy struct {
	kubeconfig string
	server     *http.Server
	delay      time.Duration // of each answer

	mu    sync.Mutex
	spans []*span
}

// startProxy starts a proxy that delays each answer, and writes a kubeconfig that leads through it.
func startProxy(kubeconfig, newKubeconfig string, delay time.Duration) (*proxy, error) {
	config, err := live.Config(kubeconfig)
	if err != nil {
		return nil, err
	}
	target, err := url.Parse(config.Host)
	if err != nil {
		return nil, err
	}
	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &proxy{kubeconfig: newKubeconfig, delay: delay}
	forward := &httputil.ReverseProxy{
		Rewrite:   func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport: transport,
	}
	p.server = &http.Server{
		ReadHeaderTimeout: time.Minute,
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			defer p.begin(r)()
			select {
			case <-time.After(p.delay):
			case <-r.Context().Done():
				return
			}
			forward.ServeHTTP(w, r)
		}),
	}
	go func() { _ = p.server.Serve(listener) }() // ends with ErrServerClosed
	text := fmt.Sprintf(`apiVersion: v1
kind: Config
clusters: [{name: proxy, cluster: {server: "http://%s"}}]
contexts: [{name: proxy, context: {cluster: proxy, user: proxy}}]
users: [{name: proxy, user: {}}]
current-context: proxy
`, listener.Addr())
	return p, os.WriteFile(newKubeconfig, []byte(text), 0o600)
}

func (p *proxy) close() {
	_ = p.server.Close()
}

// begin notes a request. The function that it returns ends the request.
func (p *proxy) begin(r *http.Request) (end func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &span{name: describe(r), start: time.Now()}
	p.spans = append(p.spans, s)
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		s.end = time.Now()
	}
}

// observe runs a command, and returns the requests that it sends.
func (p *proxy) observe(command func() error) (observation, error) {
	p.take()
	start := time.Now()
	err := command()
	took, spans := time.Since(start), p.take()
	return observation{took, len(spans), waiting(spans)}, err
}

// take returns the requests since it was called last. A client can have the answer to the last one
// shortly before the proxy has noted its end.
func (p *proxy) take() []span {
	p.mu.Lock()
	defer p.mu.Unlock()
	var spans []span
	for _, s := range p.spans {
		taken := *s
		if taken.end.IsZero() {
			taken.end = time.Now()
		}
		spans = append(spans, taken)
	}
	p.spans = nil
	return spans
}

// describe names a request as Kubernetes does: the verb and the type, or the path if it asks for
// none.
func describe(r *http.Request) string {
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	switch {
	case len(parts) >= 3 && parts[0] == "api":
		parts = parts[2:]
	case len(parts) >= 4 && parts[0] == "apis":
		parts = parts[3:]
	default:
		return r.Method + " " + r.URL.Path
	}
	if len(parts) >= 3 && parts[0] == "namespaces" {
		parts = parts[2:]
	}
	verb := r.Method
	if verb == http.MethodGet && len(parts) == 1 {
		verb = "LIST"
		if r.URL.Query().Get("watch") != "" {
			verb = "WATCH"
		}
	}
	if r.URL.Query().Get("dryRun") != "" {
		verb += " (dry-run)"
	}
	return verb + " " + parts[0]
}
