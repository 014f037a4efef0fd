package testcluster

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/url"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// auditExtension is the extension with the path of the audit log in a kubeconfig of the test
// cluster.
const auditExtension = "cluster.test/audit-log"

// Write is a writing request in the audit log of the API server.
type Write struct {
	// Verb is create, update, patch, delete or deletecollection.
	Verb string
	// Resource is the plural name of the type with its group, such as "deployments.apps". It can
	// include a subresource, such as "deployments.apps/scale".
	Resource        string
	Namespace, Name string
	// Code is the HTTP status of the response, such as 201 for a created object.
	Code int
	// DryRun means that the API server has not stored the change.
	DryRun    bool
	UserAgent string
}

// String returns the write in the form "patch deployments.apps shop/web 201".
func (w Write) String() string {
	return fmt.Sprintf("%s %s %s %d", w.Verb, w.Resource, strings.TrimPrefix(w.Namespace+"/"+w.Name, "/"), w.Code)
}

// Audit reads the audit log of a test cluster, beginning with the first request after it was opened.
type Audit struct {
	path   string
	offset int64
	client rest.Interface
	// filter is a text that all lines of interest contain. The other lines are not parsed.
	filter []byte
}

// OpenAudit opens the audit log of the cluster in a kubeconfig. Only clusters of this package have
// such a log.
func OpenAudit(tb testing.TB, kubeconfig string) *Audit {
	tb.Helper()
	a, err := openAudit(kubeconfig)
	if err != nil {
		tb.Fatal(err)
	}
	return a
}

// openAudit returns a copy of the cached Audit that begins at the current end of the log.
func openAudit(kubeconfig string) (*Audit, error) {
	known, ok := audits.Load(kubeconfig)
	if !ok {
		found, err := findAudit(kubeconfig)
		if err != nil {
			return nil, err
		}
		known, _ = audits.LoadOrStore(kubeconfig, found)
	}

	a := known.(Audit)
	info, err := os.Stat(a.path)
	if err != nil {
		return nil, err
	}
	a.offset = info.Size()
	return &a, nil
}

// audits caches the logs by kubeconfig, because tests open a log for each apply.
var audits sync.Map

// findAudit finds the log of a cluster, and connects to the cluster.
func findAudit(kubeconfig string) (Audit, error) {
	a := Audit{}
	file, err := clientcmd.LoadFromFile(kubeconfig)
	if err != nil {
		return a, err
	}

	for _, cluster := range file.Clusters {
		if extension, ok := cluster.Extensions[auditExtension].(*runtime.Unknown); ok {
			if err := json.Unmarshal(extension.Raw, &a.path); err != nil {
				return a, err
			}
		}
	}
	if a.path == "" {
		return a, fmt.Errorf("%s does not name an audit log: run `make cluster`, and start a new cluster", kubeconfig)
	}

	// The client only sends the marker of [Audit.Writes], and never decodes an answer.
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return a, err
	}
	config.APIPath = "/"
	config.QPS = -1
	config.NegotiatedSerializer = runtime.NewSimpleNegotiatedSerializer(runtime.SerializerInfo{})
	a.client, err = rest.UnversionedRESTClientFor(config)
	return a, err
}

// Writes returns the writes since the log was opened for which keep returns true, in the order of
// their responses.
func (a *Audit) Writes(tb testing.TB, keep func(Write) bool) []Write {
	tb.Helper()
	// The API server writes to the log a moment after its response. So a request of our own marks the end: the
	// deletion of a ConfigMap that does not exist.
	marker := fmt.Sprintf("audit-%08x", rand.Uint32())
	markerRequest := a.client.Delete().AbsPath("/api/v1/namespaces/default/configmaps", marker)
	markerRequest.Do(context.WithoutCancel(tb.Context()))

	var kept []Write
	// Read with a copy, so that the next call begins at the same offset.
	unread := *a
	deadline := time.Now().Add(30 * time.Second)
	for time.Now().Before(deadline) {
		writes, found, err := unread.read(marker)
		if err != nil {
			tb.Fatal(err)
		}
		for _, write := range writes {
			if keep(write) {
				kept = append(kept, write)
			}
		}
		if found {
			return kept
		}
		time.Sleep(time.Millisecond) // nothing announces new lines
	}
	tb.Fatalf("%s does not contain the request for ConfigMap %s", a.path, marker)
	return nil
}

// read returns the new writes up to the request for the marker. found reports whether the log
// already contains that request.
func (a *Audit) read(marker string) (writes []Write, found bool, err error) {
	file, err := os.Open(a.path)
	if err != nil {
		return nil, false, err
	}
	defer file.Close() // it was only read
	if _, err := file.Seek(a.offset, io.SeekStart); err != nil {
		return nil, false, err
	}

	lines := bufio.NewReader(file)
	// If the log was opened in the middle of a line, skip the rest of that line.
	if a.offset > 0 {
		before := make([]byte, 1)
		if _, err := file.ReadAt(before, a.offset-1); err != nil {
			return nil, false, err
		}
		if before[0] != '\n' {
			rest, err := lines.ReadBytes('\n')
			if err != nil {
				return nil, false, nil // it is still being written
			}
			a.offset += int64(len(rest))
		}
	}

	for {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return writes, false, nil // the last line may be half of one
		}
		if err != nil {
			return nil, false, err
		}
		a.offset += int64(len(line))

		if !bytes.Contains(line, a.filter) && !bytes.Contains(line, []byte(marker)) {
			continue
		}
		write, err := parseWrite(line)
		if err != nil {
			return nil, false, fmt.Errorf("%s: %w", a.path, err)
		}
		if write.Name == marker {
			return writes, true, nil
		}
		writes = append(writes, write)
	}
}

// parseWrite converts a line of the audit log, which is an Event of audit.k8s.io.
func parseWrite(line []byte) (Write, error) {
	var event struct {
		Verb, RequestURI, UserAgent string
		ObjectRef                   struct{ Resource, Subresource, APIGroup, Namespace, Name string }
		ResponseStatus              struct{ Code int }
	}
	if err := json.Unmarshal(line, &event); err != nil {
		return Write{}, err
	}
	uri, err := url.ParseRequestURI(event.RequestURI)
	if err != nil {
		return Write{}, err
	}

	ref := event.ObjectRef
	resource := strings.TrimSuffix(ref.Resource+"."+ref.APIGroup, ".")
	if ref.Subresource != "" {
		resource += "/" + ref.Subresource
	}
	return Write{
		Verb:      event.Verb,
		Resource:  resource,
		Namespace: ref.Namespace,
		Name:      ref.Name,
		Code:      event.ResponseStatus.Code,
		DryRun:    uri.Query().Get("dryRun") != "",
		UserAgent: event.UserAgent,
	}, nil
}
