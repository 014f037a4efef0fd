package cluster

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"strings"

	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// Service names a file that an HTTP server behind a Service of the cluster provides.
type Service struct {
	Namespace string
	// Name contains the scheme and the port: "http:source-controller:80".
	Name string
	Path string
}

// ServiceOf returns the Service that a URL of the form http://NAME.NAMESPACE.svc.cluster.local./path points to. The
// second result is false for any other address.
func ServiceOf(address string) (Service, bool) {
	at, err := url.Parse(address)
	if err != nil {
		return Service{}, false
	}
	labels := strings.Split(at.Hostname(), ".")
	if len(labels) < 3 || labels[2] != "svc" {
		return Service{}, false
	}

	port := at.Port()
	if port == "" {
		port = map[string]string{"http": "80", "https": "443"}[at.Scheme]
	}
	return Service{Namespace: labels[1], Name: utilnet.JoinSchemeNamePort(at.Scheme, labels[0], port), Path: at.Path}, true
}

// FromService reads a file from a Service through the API server, which works from outside the
// cluster. It fails if the file is larger than limit bytes. The user needs the permission to get
// services/proxy.
func (c *Cluster) FromService(ctx context.Context, from Service, limit int64) ([]byte, error) {
	return retry(ctx, func() ([]byte, error) {
		body, err := c.core.Get().
			AbsPath("/api/v1/namespaces", from.Namespace, "services", from.Name, "proxy", from.Path).
			Stream(ctx)
		if err != nil {
			return nil, err
		}
		defer body.Close()

		// One byte beyond the limit shows that the file is too large.
		content, err := io.ReadAll(io.LimitReader(body, limit+1))
		if err == nil && int64(len(content)) > limit {
			return nil, fmt.Errorf("it is larger than %d MiB", limit>>20)
		}
		return content, err
	})
}
