package plugin

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// These tests check which requests are sent, so they count those to the real API server.

type counter struct {
	next  http.RoundTripper
	count *atomic.Int64
}

func (c counter) RoundTrip(request *http.Request) (*http.Response, error) {
	// Discovery depends on the types that other tests install.
	if strings.Count(request.URL.Path, "/") > 3 || strings.HasPrefix(request.URL.Path, "/api/v1/") {
		c.count.Add(1)
	}
	return c.next.RoundTrip(request)
}

// counted returns a plugin with a new connection, its output, and the number of its requests.
func counted(t *testing.T, kubeconfig, namespace string) (*Plugin, *strings.Builder, *atomic.Int64) {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	var count atomic.Int64
	connect.Tune(config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return counter{next, &count} })
	connection, err := cluster.New(config, "test")
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	p := &Plugin{Access: session.New(session.Options{}), Namespace: namespace, Out: &out}
	p.Access.Connect(connection)
	return p, &out, &count
}

// install creates a component with one Deployment. Its variant says whether it is ready, is scaled by
// others and not ready, or has failed before it applied anything.
func install(t *testing.T, s *session.Access, namespace, name string, variant int) error {
	owner := component.NewOwner("cluster", namespace, name)
	want := &component.Want{Object: &unstructured.Unstructured{}}
	if err := yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: %s, name: %s},
spec: {replicas: %d, selector: {matchLabels: {app: %[2]s}},
  template: {metadata: {labels: {app: %[2]s}, annotations: {cluster.test/fail: not-ready}}, spec: {containers: [{name: app, image: app}]}}}}`,
		namespace, name, variant%2), want.Object); err != nil {
		return err
	}
	id := object.IDOf(want.Object)
	rec := &record.Record{Namespace: namespace, Name: name, OwnerID: owner.ID, Phase: record.Error, Installed: true,
		Inventory: []record.Item{{Key: id.String(), ID: id, Traits: record.Traits{APIVersion: "apps/v1"}, Phase: record.Scheduled}}}
	served, err := s.Cluster.Catalog.TypeFor(t.Context(), want.Object.GroupVersionKind())
	if err == nil && variant != failed {
		rec.Phase, rec.Inventory[0].Phase, rec.Inventory[0].Planned = record.Ready, record.ItemReady, `{"spec":{"replicas":0}}`
		_, err = s.Cluster.Create(t.Context(), served, s.OwnerLabels().Put(want, owner), cluster.Persist)
	}
	return errors.Join(err, record.NewStore(s.Cluster, namespace, name).Save(t.Context(), rec))
}

const (
	ready = iota
	unready
	failed
)

func newNamespace(t *testing.T, s *session.Access) string {
	t.Helper()
	namespace := &unstructured.Unstructured{}
	namespace.SetGroupVersionKind(cluster.NamespaceType.GVK)
	namespace.SetName(fmt.Sprintf("plugin-%06x", rand.IntN(1<<24)))
	if _, err := s.Cluster.Create(t.Context(), cluster.NamespaceType, namespace, cluster.Persist); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { testcluster.Vacate(t, s.Cluster.Dynamic(), namespace.GetName()) })
	return namespace.GetName()
}

func TestListNeedsAFixedNumberOfRequests(t *testing.T) {
	t.Parallel()
	// The list covers the whole cluster.
	kubeconfig := testcluster.Start(t)
	admin, _, _ := counted(t, kubeconfig, "")
	installed := 0
	requestsWith := func(components, namespaces int) int64 {
		var group errgroup.Group
		group.SetLimit(8)
		for each := (components - installed) / namespaces; installed < components; installed += each {
			namespace := newNamespace(t, admin.Access)
			for i := range each {
				group.Go(func() error { return install(t, admin.Access, namespace, fmt.Sprint("c", i), min(i, failed)) })
			}
		}
		if err := group.Wait(); err != nil {
			t.Fatal(err)
		}
		p, out, count := counted(t, kubeconfig, "")
		if err := p.List(t.Context()); err != nil || strings.Count(out.String(), "\n") != components+1 {
			t.Fatalf("%v\n%s", err, out)
		}
		return count.Load()
	}
	// Pods, their owners and events are only read while the controller has not seen a new Deployment.
	// Six of the fixed requests look for what destroyed components have left.
	const fixed, aboutPods = 9, 4
	for _, got := range []int64{requestsWith(18, 6), requestsWith(200, 14)} {
		if got < fixed || got > fixed+aboutPods {
			t.Errorf("%d requests, want %d to %d", got, fixed, fixed+aboutPods)
		}
	}
}

func TestWatchDoesNotPoll(t *testing.T) {
	t.Parallel()
	kubeconfig := testcluster.Kubeconfig(t)
	admin, _, _ := counted(t, kubeconfig, "")
	namespace := newNamespace(t, admin.Access)
	if err := install(t, admin.Access, namespace, "web", unready); err != nil {
		t.Fatal(err)
	}
	// The diagnosis at the end of a watch reads more as soon as the pod runs.
	awaitRunningPod(t, admin, namespace)
	var requests [2]int64
	var watches sync.WaitGroup
	for i, timeout := range []time.Duration{3 * time.Second, 12 * time.Second} {
		p, out, count := counted(t, kubeconfig, namespace)
		watches.Go(func() {
			if err := p.Status(t.Context(), "web", StatusOptions{Watch: true, Timeout: timeout}); !errors.Is(err, ErrNotReady) {
				t.Errorf("%v\n%s", err, out)
			}
			requests[i] = count.Load()
		})
	}
	watches.Wait()
	if requests[0] != requests[1] {
		t.Errorf("a short and a long watch have sent %v requests", requests)
	}
}

func awaitRunningPod(t *testing.T, p *Plugin, namespace string) {
	t.Helper()
	rec, err := follow.Load(t.Context(), p.Access, component.Identity{Namespace: namespace, Name: "web"})
	if err != nil {
		t.Fatal(err)
	}
	ctx, found := context.WithCancel(t.Context())
	defer found()
	_, err = follow.Watch(ctx, p.Access, rec, 2*time.Minute, follow.Observer{Changed: func(now *follow.Snapshot) {
		if pods := now.Objects()[0].Pods; len(pods) > 0 && pods[0].State == "Running, not ready" {
			found()
		}
	}})
	if ctx.Err() == nil {
		t.Fatalf("the pod does not run: %v", err)
	}
}
