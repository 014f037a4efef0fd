package retry

import (
	"context"
	"errors"
	"net/url"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestOutlast(t *testing.T) {
	for name, c := range map[string]struct {
		failure  error
		requests int
	}{
		"an outage is retried":         {syscall.ECONNREFUSED, 3},
		"a 503 of a proxy is retried":  {apierrors.NewServiceUnavailable("no healthy upstream"), 3},
		"a failed login is not":        {&url.Error{Err: &connect.LoginError{}}, 1},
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

func TestWhichRequestsGetAnotherAttempt(t *testing.T) {
	for name, c := range map[string]struct {
		err     error
		attempt int
		want    bool
	}{
		"a controller has written the status": {testinput.ErrConflict, 1, true},
		"it has done so four times":           {testinput.ErrConflict, 4, true},
		"the fifth conflict is the last":      {testinput.ErrConflict, 5, false},
		"a webhook denies the request":        {testinput.ErrDenied, 1, false},
		"the request has succeeded":           {nil, 1, false},
	} {
		if got := AfterConflict(c.err, c.attempt); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAStalledRequestIsReportedOnceForEachReason(t *testing.T) {
	for name, c := range map[string]struct {
		failures []error
		want     int
	}{
		"a conflict is no stall":      {[]error{testinput.ErrConflict}, 0},
		"a webhook stays silent":      {[]error{testinput.ErrWebhookDown, testinput.ErrWebhookDown}, 1},
		"then the API server is, too": {[]error{testinput.ErrWebhookDown, testinput.ErrUnreachable}, 2},
	} {
		synctest.Test(t, func(t *testing.T) {
			reports := 0
			s := session.New(session.Options{})
			sink := s.Sink(component.Identity{}).With(func(context.Context, progress.Event) { reports++ })
			retries := cluster.RetryPolicy{cluster.Conflict: time.Hour, cluster.Webhook: time.Hour, cluster.Unreachable: time.Hour}
			answers := append(c.failures, nil)

			_, err := Start(s, sink, time.Hour).Repeat(t.Context(), retries, func() (*unstructured.Unstructured, error) {
				answer := answers[0]
				answers = answers[1:]
				return nil, answer
			})
			if err != nil || reports != c.want {
				t.Errorf("%s: got %v after %d reports, want %d", name, err, reports, c.want)
			}
		})
	}
}
