package cluster

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/rest"
)

// restartingServer refuses connections for a while, and then answers as the cluster with some ID. This test checks
// which requests are sent, and when.
type restartingServer struct {
	backAt time.Time
	id     string
	// hasBrokenAPI makes each request fail, except that for the ID.
	hasBrokenAPI bool
}

func (s restartingServer) RoundTrip(request *http.Request) (*http.Response, error) {
	if time.Now().Before(s.backAt) {
		return nil, syscall.ECONNREFUSED
	}

	code := http.StatusOK
	body := fmt.Sprintf(`{"apiVersion": "meta.k8s.io/v1", "kind": "PartialObjectMetadata", "metadata": {"uid": %q}}`, s.id)
	if s.hasBrokenAPI && !strings.HasSuffix(request.URL.Path, "/kube-system") {
		code, body = http.StatusServiceUnavailable, "{}"
	}
	header := http.Header{"Content-Type": {"application/json"}}
	return &http.Response{StatusCode: code, Header: header, Body: io.NopCloser(strings.NewReader(body))}, nil
}

func TestWhenAReadWaitsForTheServer(t *testing.T) {
	const patience, brief = 2 * time.Minute, 40 * time.Second
	reads := map[string]func(context.Context, *Cluster) error{
		"an object": func(ctx context.Context, c *Cluster) error {
			_, err := c.Get(ctx, PodType, "shop", "web")
			return err
		},
		"discovery": func(ctx context.Context, c *Cluster) error {
			_, err := c.Catalog.Version(ctx)
			return err
		},
	}
	for name, c := range map[string]struct {
		outage                      time.Duration
		id                          string
		hasBrokenAPI, isUnconfirmed bool
		succeeds                    bool
		reports                     int
		limit                       time.Duration
	}{
		"a restart is outlasted":               {outage: time.Minute, id: "a", succeeds: true, reports: 1, limit: patience},
		"a wrong address fails at once":        {outage: time.Hour, isUnconfirmed: true, limit: 5 * time.Second},
		"two reads give up after one wait":     {outage: time.Hour, reports: 1, limit: patience + brief},
		"a broken aggregated API is no outage": {id: "a", hasBrokenAPI: true, limit: brief},
		"another cluster is not read":          {outage: time.Minute, id: "b", reports: 1, limit: patience},
	} {
		for kind, read := range reads {
			synctest.Test(t, func(t *testing.T) {
				started := time.Now()
				server := restartingServer{started.Add(c.outage), c.id, c.hasBrokenAPI}
				cluster, err := New(&rest.Config{Host: "http://127.0.0.1:1", Transport: server, QPS: -1}, "test")
				if err != nil {
					t.Fatal(err)
				}
				cluster.id = "a"

				ctx, reports := t.Context(), 0
				if !c.isUnconfirmed {
					ctx = cluster.OutlastOutages(ctx, func() time.Duration { return patience }, func() { reports++ })
				}
				err = read(ctx, cluster)
				_ = read(ctx, cluster) // Only its time counts.
				if took := time.Since(started); (err == nil) != c.succeeds || reports != c.reports || took > c.limit {
					t.Errorf("%s, %s: got %v after %s and %d reports", name, kind, err, took, reports)
				}
			})
		}
	}
}
