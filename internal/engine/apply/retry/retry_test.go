package retry

import (
	"context"
	"errors"
	"net/url"
	"strings"
	"syscall"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestOutlast(t *testing.T) {
	for name, c := range map[string]struct {
		failure  error
		requests int
	}{
		"an outage is retried":         {syscall.ECONNREFUSED, 3},
		"a 503 of a proxy is retried":  {apierrors.NewServiceUnavailable("no healthy upstream"), 3},
		"a failed login is not":        {&url.Error{Err: &cluster.LoginError{}}, 1},
		"another error is not retried": {errors.New("denied"), 1},
	} {
		requests, events := 0, 0
		sink := progress.NewSink("c", strings.Clone).With(func(context.Context, progress.Event) { events++ })
		err := Start(session.New(session.Options{}), sink, time.Hour).RetryOutage(t.Context(), func() error {
			requests++
			if requests < 3 {
				return c.failure
			}
			return nil
		})
		if retried := c.requests > 1; requests != c.requests || (err == nil) != retried || (events == 1) != retried {
			t.Errorf("%s: got %d requests, %d events and the error %v", name, requests, events, err)
		}
	}
}
