package engine_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"syscall"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// mishap is a fault at one request of a process.
type mishap struct {
	kind mishapKind
	// offset counts the requests, beginning with 0 at the landmark in from.
	from   landmark
	offset int
}

type mishapKind string

const (
	killedBefore mishapKind = "a kill before"
	killedAfter  mishapKind = "a kill before the answer to"
	interrupted  mishapKind = "Ctrl-C at"
	failsBefore  mishapKind = "a 500 instead of"
	failsAfter   mishapKind = "a 500 after carrying out"
)

type landmark string

const (
	fromStart landmark = "the start"
	fromWrite landmark = "the first write"
	fromSet   landmark = "the first write of a StatefulSet"
	// amongWrites makes each step of a deletion as likely as the others, however much it reads.
	amongWrites landmark = "the first write, without reads"
)

func (m mishap) String() string {
	return fmt.Sprintf("%s request %d from %s", m.kind, m.offset, m.from)
}

// unluckyProcess is a process of the provider that meets a mishap, as the connection sees it.
type unluckyProcess struct {
	mishap mishap
	cancel context.CancelFunc

	mu      sync.Mutex
	counted int
	// hit is the request at which the mishap has happened; empty before that.
	hit string
}

type unluckyKey struct{}

// meets reports whether the mishap happens at a request, or whether the process is dead already.
func (p *unluckyProcess) meets(q request) (now, dead bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	m := p.mishap
	if p.hit != "" || m.kind == "" {
		return false, m.kills()
	}
	if p.counted > 0 && m.from != amongWrites || m.from == fromStart || q.writes() && (m.from != fromSet || strings.Contains(q.path, "/statefulsets")) {
		p.counted++
	}
	if p.counted > m.offset {
		p.hit = q.String()
	}
	return p.hit != "", false
}

func (m mishap) kills() bool { return m.kind == killedBefore || m.kind == killedAfter }

func (p *unluckyProcess) hitAt() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.hit
}

// unlucky lets the processes in the contexts of requests meet their mishaps.
type unlucky struct{ next http.RoundTripper }

func (u unlucky) RoundTrip(req *http.Request) (*http.Response, error) {
	p, ok := req.Context().Value(unluckyKey{}).(*unluckyProcess)
	if !ok {
		return u.next.RoundTrip(req)
	}
	q := request{req.Method, req.URL.Path, req.URL.RawQuery}
	now, dead := p.meets(q)
	if dead {
		return nil, syscall.ECONNREFUSED
	}
	if q.writes() && req.Context().Err() == nil {
		// A write that has left the process runs to its end. Otherwise, it could arrive after the checks.
		req = req.WithContext(context.WithoutCancel(req.Context()))
	}
	if !now {
		return u.next.RoundTrip(req)
	}
	kind := p.mishap.kind
	if kind != killedBefore && kind != failsBefore {
		if resp, err := u.next.RoundTrip(req); err == nil {
			_ = resp.Body.Close()
		}
	}
	switch kind {
	case failsBefore, failsAfter:
		const status = `{"kind":"Status","apiVersion":"v1","status":"Failure","message":"an injected fault","code":500}`
		return &http.Response{
			StatusCode: http.StatusInternalServerError, Header: http.Header{"Content-Type": {"application/json"}},
			Body: io.NopCloser(strings.NewReader(status)), Request: req,
		}, nil
	default:
		p.cancel()
		return nil, context.Canceled
	}
}

// unluckyConnection returns a connection on which processes meet their mishaps.
func (r *rig) unluckyConnection() *cluster.Cluster {
	config := r.config()
	config.UserAgent = cluster.UserAgent
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return unlucky{next} })
	connection, err := cluster.New(config, session.DefaultFieldManager)
	r.must(err)
	return connection
}
