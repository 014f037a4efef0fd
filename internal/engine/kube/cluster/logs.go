package cluster

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
)

// ErrLogLost means that the kubelet has removed the run of a container whose log was requested.
var ErrLogLost = errors.New("the kubelet no longer has the log")

// PodLog returns the last lines of a container's log, or of its previous run. It makes a single attempt, because logs
// only help to explain an error. It asks for timestamps only to tell the container's lines from those of the kubelet,
// and removes them.
func (c *Cluster) PodLog(
	ctx context.Context, namespace, pod, container string, previous bool, lines int,
) (string, error) {
	text, err := c.core.Get().
		AbsPath("/api/v1/namespaces", namespace, "pods", pod, "log").
		Param("container", container).
		Param("previous", strconv.FormatBool(previous)).
		Param("tailLines", strconv.Itoa(lines)).
		Param("limitBytes", strconv.Itoa(logBytes)).
		Param("timestamps", "true").
		DoRaw(ctx)

	var log strings.Builder
	for line := range bytes.Lines(text) {
		log.Write(writtenByContainer(line))
	}
	if err == nil && len(text) > 0 && log.Len() == 0 {
		// The answer has nothing from the container, so it is the kubelet's complaint.
		return "", ErrLogLost
	}
	return log.String(), err
}

// StreamLog opens the log of a container, beginning with its last lines. With follow, the stream
// continues until the container or the context ends. Split it with [ScanLog].
func (c *Cluster) StreamLog(
	ctx context.Context, namespace, pod, container string, lines int, follow bool,
) (io.ReadCloser, error) {
	return c.core.Get().
		AbsPath("/api/v1/namespaces", namespace, "pods", pod, "log").
		Param("container", container).
		Param("follow", strconv.FormatBool(follow)).
		Param("tailLines", strconv.Itoa(lines)).
		Param("timestamps", "true").
		Stream(ctx)
}

// ScanLog is the [bufio.SplitFunc] for [Cluster.StreamLog]. It returns the lines as the container has written them.
func ScanLog(data []byte, atEOF bool) (advance int, line []byte, err error) {
	advance, _, err = bufio.ScanLines(data, atEOF)
	return advance, writtenByContainer(data[:advance]), err
}

// writtenByContainer returns a line of a log without its timestamp. A kubelet that has lost the log answers with status
// 200 and a complaint, for which the result is nil. The complaint has neither a timestamp nor a line break. A missing
// timestamp alone does not identify it, because virtual nodes may ignore the request for timestamps.
func writtenByContainer(line []byte) []byte {
	stamp, text, _ := bytes.Cut(line, []byte(" "))
	if _, err := time.Parse(time.RFC3339Nano, string(stamp)); err == nil {
		return text
	}
	if bytes.HasSuffix(line, []byte("\n")) {
		return line
	}
	return nil
}

// logBytes limits how much of a log is read.
const logBytes = 16 << 10

// newCore returns the client for what is not an object: logs, and the HTTP servers behind Services.
func newCore(config *rest.Config, client *http.Client) (rest.Interface, error) {
	config = rest.CopyConfig(config)
	config.GroupVersion = &corev1.SchemeGroupVersion
	config.APIPath = "/api"
	config.NegotiatedSerializer = scheme.Codecs.WithoutConversion()
	return rest.RESTClientForConfigAndClient(config, client)
}
