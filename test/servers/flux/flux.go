// Package flux stands in for Flux's source-controller in tests: it brings the types of Flux's
// sources, serves archives, and says in the status of objects that they are there.
package flux

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
)

const group = "source.toolkit.fluxcd.io"

// thisMachine is the address under which the local cluster calls 127.0.0.1.
const thisMachine = "192.0.2.1"

// served are the kinds that there are. Bucket is not among them, and an older Flux has brought
// OCIRepository.
var served = map[string]schema.GroupVersionResource{
	"GitRepository": {Group: group, Version: "v1", Resource: "gitrepositories"},
	"OCIRepository": {Group: group, Version: "v1beta2", Resource: "ocirepositories"},
	"HelmChart":     {Group: group, Version: "v1", Resource: "helmcharts"},
}

// A Controller serves archives, and writes the status of the objects that they belong to.
type Controller struct {
	client   dynamic.Interface
	archives sync.Map
	// URL is where it serves the archives.
	URL string
	// port is that of the endpoint behind a Service.
	port int
}

// Start brings the types, which stay: other tests use them, too. The controller ends with the test.
func Start(t *testing.T, client dynamic.Interface) *Controller {
	t.Helper()
	for kind, resource := range served {
		if err := bring(t.Context(), client, kind, resource); err != nil {
			t.Fatal(err)
		}
	}
	c := &Controller{client: client}
	server := httptest.NewServer(c)
	t.Cleanup(server.Close)
	c.URL, c.port = server.URL, server.Listener.Addr().(*net.TCPAddr).Port
	return c
}

// bring makes a type that takes everything, and waits until it is served.
func bring(ctx context.Context, client dynamic.Interface, kind string, resource schema.GroupVersionResource) error {
	definition := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{
			"name": resource.GroupResource().String(),
		},
		"spec": map[string]any{
			"group": group, "scope": "Namespaced", "names": map[string]any{"kind": kind, "plural": resource.Resource, "singular": strings.ToLower(kind)},
			"versions": []any{map[string]any{
				"name": resource.Version, "served": true, "storage": true, "subresources": map[string]any{"status": map[string]any{}},
				"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}},
			}},
		},
	}}
	definitions := schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
	_, err := client.Resource(definitions).Create(ctx, definition, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		_, err := client.Resource(resource).List(ctx, metav1.ListOptions{Limit: 1})
		return err == nil, nil
	})
}

// ServeHTTP gives the archives.
func (c *Controller) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	archive, ok := c.archives.Load(r.URL.Path)
	if !ok {
		http.NotFound(w, r)
		return
	}
	_, _ = w.Write(archive.([]byte))
}

// Service makes a Service that leads to the controller, and returns the URL that Flux would write
// into an artifact: one that only the cluster's own network knows. The API server passes requests to
// pods only, so there is one that has the address of the controller and never runs.
func (c *Controller) Service(ctx context.Context, namespace string) (string, error) {
	const name = "source-controller"
	named := map[string]any{"name": name, "namespace": namespace}
	pods := c.client.Resource(schema.GroupVersionResource{Version: "v1", Resource: "pods"}).Namespace(namespace)
	pod, err := pods.Create(ctx, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod", "metadata": named,
		"spec": map[string]any{
			"schedulerName": "nobody", "automountServiceAccountToken": false, "containers": []any{map[string]any{"name": "manager", "image": "none"}},
		},
	}}, metav1.CreateOptions{})
	if err != nil {
		return "", err
	}
	pod.Object["status"] = map[string]any{"phase": "Running", "podIP": thisMachine, "podIPs": []any{map[string]any{"ip": thisMachine}}}
	if _, err := pods.UpdateStatus(ctx, pod, metav1.UpdateOptions{}); err != nil {
		return "", err
	}
	service := map[string]any{
		"apiVersion": "v1", "kind": "Service", "metadata": named,
		"spec": map[string]any{"ports": []any{map[string]any{"name": "http", "port": int64(80), "targetPort": int64(c.port)}}},
	}
	ports := []any{map[string]any{"name": "http", "port": int64(c.port), "protocol": "TCP"}}
	target := map[string]any{"kind": "Pod", "name": name, "namespace": namespace}
	slice := map[string]any{
		"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
		"metadata": map[string]any{"name": name, "labels": map[string]any{"kubernetes.io/service-name": name}},
		"ports":    ports,
		"endpoints": []any{map[string]any{
			"addresses": []any{thisMachine}, "conditions": map[string]any{"ready": true},
			"targetRef": target,
		}},
	}
	// Older API servers, such as 1.34, find the pod only through Endpoints.
	endpoints := map[string]any{
		"apiVersion": "v1", "kind": "Endpoints",
		"metadata": map[string]any{"name": name, "labels": map[string]any{"endpointslice.kubernetes.io/skip-mirror": "true"}},
		"subsets": []any{map[string]any{
			"ports":     ports,
			"addresses": []any{map[string]any{"ip": thisMachine, "targetRef": target}},
		}},
	}
	create := func(resource string, content map[string]any) error {
		object := &unstructured.Unstructured{Object: content}
		objects := c.client.Resource(object.GroupVersionKind().GroupVersion().WithResource(resource))
		_, err := objects.Namespace(namespace).Create(ctx, object, metav1.CreateOptions{})
		return err
	}
	err = errors.Join(create("services", service), create("endpointslices", slice), create("endpoints", endpoints))
	return "http://" + name + "." + namespace + ".svc.cluster.local.", err
}

// Publish serves files under a new revision, and returns the artifact that says so. base is where
// the archive is said to be.
func (c *Controller) Publish(base, revision string, files map[string]string) map[string]any {
	archive := pack(files)
	sum := sha256.Sum256(archive)
	digest := hex.EncodeToString(sum[:])
	path := "/" + digest + ".tar.gz"
	c.archives.Store(path, archive)
	return map[string]any{"url": base + path, "digest": "sha256:" + digest, "revision": revision}
}

// Forget deletes all archives, as the controller does with former ones.
func (c *Controller) Forget() { c.archives.Clear() }

func pack(files map[string]string) []byte {
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		// A buffer takes everything.
		_ = archive.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(files[name]))})
		_, _ = archive.Write([]byte(files[name]))
	}
	_, _ = archive.Close(), zipped.Close()
	return out.Bytes()
}

// Ready gives an object an artifact, and makes the object if there is none.
func (c *Controller) Ready(ctx context.Context, kind, namespace, name string, artifact map[string]any) error {
	return c.status(ctx, kind, namespace, name, metav1.Condition{Status: "True", Reason: "Succeeded", Message: "stored artifact"}, artifact)
}

// Failing says why an object is not ready.
func (c *Controller) Failing(ctx context.Context, kind, namespace, name, message string) error {
	return c.status(ctx, kind, namespace, name, metav1.Condition{Status: "False", Reason: "GitOperationFailed", Message: message}, nil)
}

func (c *Controller) status(ctx context.Context, kind, namespace, name string, ready metav1.Condition, artifact map[string]any) error {
	objects := c.client.Resource(served[kind]).Namespace(namespace)
	object, err := objects.Get(ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		object, err = objects.Create(ctx, &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": served[kind].GroupVersion().String(), "kind": kind, "metadata": map[string]any{"name": name}, "spec": map[string]any{},
		}}, metav1.CreateOptions{})
	}
	if err != nil {
		return fmt.Errorf("%s %s/%s: %w", kind, namespace, name, err)
	}
	status, _, _ := unstructured.NestedMap(object.Object, "status")
	if status == nil {
		status = map[string]any{}
	}
	if artifact != nil {
		status["artifact"] = artifact
	}
	status["observedGeneration"] = object.GetGeneration()
	status["conditions"] = []any{map[string]any{
		"type": "Ready", "status": string(ready.Status), "reason": ready.Reason, "message": ready.Message,
		"observedGeneration": object.GetGeneration(), "lastTransitionTime": "2026-01-01T00:00:00Z",
	}}
	object.Object["status"] = status
	_, err = objects.UpdateStatus(ctx, object, metav1.UpdateOptions{})
	return err
}
