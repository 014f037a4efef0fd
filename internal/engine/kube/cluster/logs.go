package cluster

import (
	"context"
	"io"
	"net/http"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
)

// PodLog returns the last lines of a container's log, or of its previous run. It makes a single
// attempt, because logs only help to explain an error.
func (c *Cluster) PodLog(ctx context.Context, namespace, pod, container string, previous bool, lines int) (string, error) {
	text, err := c.core.Get().
		AbsPath("/api/v1/namespaces", namespace, "pods", pod, "log").
		Param("container", container).
		Param("previous", strconv.FormatBool(previous)).
		Param("tailLines", strconv.Itoa(lines)).
		Param("limitBytes", strconv.Itoa(logBytes)).
		DoRaw(ctx)
	return string(text), err
}

// StreamLog opens the log of a container, beginning with its last lines. With follow, the stream
// continues until the container or the context ends.
func (c *Cluster) StreamLog(ctx context.Context, namespace, pod, container string, lines int, follow bool) (io.ReadCloser, error) {
	return c.core.Get().
		AbsPath("/api/v1/namespaces", namespace, "pods", pod, "log").
		Param("container", container).
		Param("follow", strconv.FormatBool(follow)).
		Param("tailLines", strconv.Itoa(lines)).
		Stream(ctx)
}

// logBytes limits how much of a log is read.
const logBytes = 16 << 10

// newCore returns the client for what is not an object: logs, and the HTTP servers behind Services.
func newCore(config *rest.Config, client *http.Client) (rest.Interface, error) {
	config = rest.CopyConfig(config)
	config.GroupVersion, config.APIPath, config.NegotiatedSerializer = &corev1.SchemeGroupVersion, "/api", scheme.Codecs.WithoutConversion()
	return rest.RESTClientForConfigAndClient(config, client)
}
