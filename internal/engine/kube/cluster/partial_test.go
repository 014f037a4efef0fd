package cluster

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// These tests check which requests follow an answer that breaks off. A real server cannot be told to give one.

func document(text string) func(http.ResponseWriter) {
	return func(w http.ResponseWriter) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(text))
	}
}

func page(name, next string) func(http.ResponseWriter) {
	const list = `{"apiVersion": "v1", "kind": "ConfigMapList", "metadata": {"continue": %q}, "items": [{"metadata": {"name": %q}}]}`
	return document(fmt.Sprintf(list, next, name))
}

// resetStream ends an HTTP/2 stream before the answer, and resetBody in the middle of it.
func resetStream(http.ResponseWriter) { panic(http.ErrAbortHandler) }

func resetBody(w http.ResponseWriter) {
	document(`{"apiVersion": "v1", "kin`)(w)
	w.(http.Flusher).Flush()
	resetStream(w)
}

func overHTTP2(t *testing.T, handler http.Handler) *Cluster {
	t.Helper()
	server := httptest.NewUnstartedServer(handler)
	server.EnableHTTP2 = true
	server.StartTLS()
	t.Cleanup(server.Close)
	return connectTo(t, &rest.Config{Host: server.URL, QPS: -1, TLSClientConfig: rest.TLSClientConfig{Insecure: true}})
}

func TestAListIsWholeOrFails(t *testing.T) {
	t.Parallel()
	type steps = []func(http.ResponseWriter)
	expired := failed(410, metav1.StatusReasonExpired, "too old")
	for name, c := range map[string]struct {
		steps  steps
		want   []string
		reason Reason
	}{
		"a page fails once":          {steps{page("a", "next"), failed(500, "", "database is locked"), page("b", "")}, []string{"a", "b"}, Other},
		"a stream breaks":            {steps{page("a", "next"), resetStream, resetBody, page("b", "")}, []string{"a", "b"}, Other},
		"a proxy has no route":       {steps{plain(404), page("a", "")}, []string{"a"}, Other},
		"the first page has expired": {steps{page("a", "next"), expired, page("c", "")}, []string{"c"}, Other},
		"each list expires":          {steps{page("a", "next"), expired}, nil, Other},
		"each stream breaks":         {steps{page("a", "next"), resetStream}, nil, Transient},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			list, err := overHTTP2(t, &answers{steps: c.steps}).List(t.Context(), configMaps, "n", "")
			var got []string
			for _, item := range list {
				got = append(got, item.GetName())
			}
			if !cmp.Equal(c.want, got) || (err == nil) != (c.want != nil) || ReasonOf(err) != c.reason {
				t.Errorf("got %v and %v (%s)", got, err, ReasonOf(err))
			}
		})
	}
}

func TestWhatProvesThatNothingIsStored(t *testing.T) {
	t.Parallel()
	custom := object.Type{Resource: schema.GroupVersionResource{Group: "example.org", Version: "v1", Resource: "widgets"}}
	for name, c := range map[string]struct {
		served object.Type
		code   int
		proves bool
	}{
		"a custom type is gone":     {custom, 404, true},
		"a type cannot be listed":   {custom, 405, true},
		"a 404 for a built-in type": {configMaps, 404, false},
		"a bad request":             {custom, 400, false},
		"a missing permission":      {custom, 403, false},
	} {
		server := &answers{steps: []func(http.ResponseWriter){plain(c.code)}}
		if _, err := server.connect(t).ListStored(t.Context(), c.served, "", ""); (err == nil) != c.proves {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestABrokenDiscoveryStreamIsRepeated(t *testing.T) {
	t.Parallel()
	server := &answers{steps: []func(http.ResponseWriter){resetBody, document(`{"gitVersion": "v1.99.0"}`)}}
	if got, err := overHTTP2(t, server).Catalog.Version(t.Context()); got != "v1.99.0" {
		t.Errorf("got %q, %v", got, err)
	}
}

// The server has no aggregated discovery, so each group needs a request of its own.
func TestAFailedGroupIsNotAnEmptyOne(t *testing.T) {
	t.Parallel()
	var repaired atomic.Bool
	c := overHTTP2(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		const group = `{"name": "%[1]s", "versions": [{"groupVersion": "%[1]s/v1", "version": "v1"}]}`
		switch {
		case r.URL.Path == "/api":
			document(`{"versions": ["v1"]}`)(w)
		case r.URL.Path == "/api/v1":
			document(`{"groupVersion": "v1", "resources": [{"name": "pods", "kind": "Pod"}]}`)(w)
		case r.URL.Path == "/apis":
			document(`{"groups": [` + fmt.Sprintf(group, "example.org") + "," + fmt.Sprintf(group, "metrics.k8s.io") + `]}`)(w)
		case r.URL.Path == "/apis/example.org/v1" && repaired.Load():
			document(`{"groupVersion": "example.org/v1", "resources": [{"name": "widgets", "kind": "Widget", "verbs": ["list", "delete"]}]}`)(w)
		default:
			plain(503)(w)
		}
	}))
	widget := schema.GroupVersionKind{Group: "example.org", Version: "v1", Kind: "Widget"}
	if _, err := c.Catalog.TypeFor(t.Context(), widget); !IsUnreadable(err) || IsOutage(err) {
		t.Errorf("its type: got %v", err)
	}
	if _, err := c.Catalog.DeletableTypes(t.Context(), AllGroups); !IsUndiscovered(err) {
		t.Errorf("all types: got %v", err)
	}
	repaired.Store(true)
	if served, err := c.Catalog.TypeFor(t.Context(), widget); served.Resource.Resource != "widgets" {
		t.Errorf("its type after the repair: got %v, %v", served, err)
	}
	if types, err := c.Catalog.DeletableTypes(t.Context(), AllGroups); len(types) != 1 {
		t.Errorf("all types while only the metrics fail: got %v, %v", types, err)
	}
}
