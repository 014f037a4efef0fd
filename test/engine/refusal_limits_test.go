package engine_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"k8s.io/client-go/rest"
)

// troubled gives a story a connection on which some requests end with an error instead of being sent.
func (r *rig) troubled(s *story, method, plural string, trouble func(*http.Request) error) {
	s.engine = r.newEngine(r.options, func(config *rest.Config) {
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return troubledRequests{next, method, plural, trouble} })
	})
}

type troubledRequests struct {
	next           http.RoundTripper
	method, plural string
	trouble        func(*http.Request) error
}

func (q troubledRequests) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Method == q.method && strings.HasSuffix(req.URL.Path, "/"+q.plural) {
		return nil, q.trouble(req)
	}
	return q.next.RoundTrip(req)
}

func TestABrokenListOfInstancesOnlyWarns(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.evolution()
	s.ships(evolvingCRD(withColor, "v1"), settings)
	s.mustApply()
	r.troubled(s, http.MethodGet, "widgets", func(*http.Request) error { return syscall.ECONNREFUSED })
	s.write(evolvingCRD(onlySize, "v1") + "---\n" + settings)
	s.wantSays(s.planWarnings(), "were not all checked")
	s.ships(evolvingCRD(withColor+", required: [size]", "v1"), settings)
	warned := s.planWarnings()
	s.wantSays(warned, "were not all checked")
	s.wantOmits(warned, "will stay as in the cluster")

	// Here the instances decide whether the definition is written.
	s.ships(evolvingCRD(onlySize, "v1"), settings)
	_, err := s.plan()
	r.wantError(err, "connection refused")
}

func TestAPlanGivesUpOnATriedPod(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", webWith("", ""))
	var limited atomic.Bool
	r.troubled(s, http.MethodPost, "pods", func(req *http.Request) error {
		deadline, has := req.Context().Deadline()
		limited.Store(has && time.Until(deadline) <= s.engine.Access().ReadTimeout)
		return http.ErrHandlerTimeout
	})
	r.compare([]string(nil), podReasons(s.mustPlan().Checked.Warnings))
	if !limited.Load() {
		t.Error("the plan would wait as long as a webhook for pods takes")
	}
}
