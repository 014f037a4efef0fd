package engine_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

// watchProxy answers all watches itself, and passes other requests on.
type watchProxy struct {
	next http.RoundTripper
	// code is the answer. With 200, the watch stays silent.
	code int
}

func (p watchProxy) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.URL.Query().Get("watch") != "true" {
		return p.next.RoundTrip(req)
	}
	body := io.NopCloser(strings.NewReader("no watches"))
	if p.code == http.StatusOK {
		body, _ = io.Pipe()
	}
	return &http.Response{StatusCode: p.code, Header: http.Header{}, Body: body, Request: req}, nil
}

func TestWaitsEndBehindAProxyThatBreaksWatches(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		code    int
		timeout time.Duration
	}{
		"forbidden":       {http.StatusForbidden, patience},
		"not implemented": {http.StatusNotImplemented, patience},
		// The time is over before the silence causes a list, so only the last read finds the change.
		"silent": {http.StatusOK, 8 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", `{apiVersion: v1, kind: ConfigMap, metadata: {name: gate, finalizers: [example.org/hold],
annotations: {terraform-provider-component/ready-when: "object.?data.?state.orValue('') == 'open'"}}}`)
			s.component.ReadyTimeout = c.timeout
			s.engine = r.newEngine(engine.Options{}, func(config *rest.Config) {
				config.Wrap(func(next http.RoundTripper) http.RoundTripper { return watchProxy{next, c.code} })
			})
			atWatch := func(patch string) {
				r.wire.onceBefore(func(q request) bool { return strings.Contains(q.query, "watch=true") }, func() { r.edit("ConfigMap/gate", patch) })
			}
			atWatch(`{"data": {"state": "open"}}`)
			s.mustApply()
			r.wantFields(map[string]any{"ConfigMap/gate data.state": "open"})

			atWatch(`{"metadata": {"finalizers": null}}`)
			_, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: c.timeout})
			r.must(err)
			if r.live("ConfigMap/gate") != nil {
				t.Error("the object still exists")
			}
		})
	}
}
