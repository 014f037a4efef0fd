package engine_test

import (
	"fmt"
	"regexp"
	"slices"
	"sync"

	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
)

// These are parts of the titles of warnings about Services.
const (
	podsDropped  = "will drop"
	balancerLost = "load balancer"
)

const recreateIfImmutable = "terraform-provider-component/update-policy: recreate-if-immutable"

// servedApp is a Service and its workload. Its texts are entries of YAML maps.
type servedApp struct {
	name string
	// workload is the name of the workload, and the value of its label "app".
	workload                                              string
	kind, spec, matchLabels, labels, podAnnotations, port string
	replicas, tag                                         int
	selector, targetPort, serviceSpec, serviceAnnotations string
}

func newServedApp(name string) servedApp {
	return servedApp{name: name, workload: name, kind: "Deployment", replicas: 2, port: "http", selector: "app: " + name, targetPort: "http"}
}

func (a servedApp) with(change func(*servedApp)) servedApp {
	change(&a)
	return a
}

func (a servedApp) manifests() string { return a.service() + a.pods() }

func (a servedApp) service() string {
	return fmt.Sprintf(`
---
apiVersion: v1
kind: Service
metadata: {name: %s, annotations: {%s}}
spec: {selector: {%s}, ports: [{port: 80, targetPort: %s}], %s}
`, a.name, a.serviceAnnotations, a.selector, a.targetPort, a.serviceSpec)
}

func (a servedApp) pods() string {
	return fmt.Sprintf(`
---
apiVersion: apps/v1
kind: %s
metadata: {name: %s}
spec:
  replicas: %d
  %s
  selector: {matchLabels: {app: %[2]s, %[5]s}}
  template:
    metadata: {labels: {app: %[2]s, %[6]s}, annotations: {%s}}
    spec: {containers: [{name: main, image: "registry.example/app:%d", ports: [{name: %s, containerPort: 8080}]}]}
`, a.kind, a.workload, a.replicas, a.spec, a.matchLabels, a.labels, a.podAnnotations, a.tag, a.port)
}

func (a *servedApp) gainLabel() {
	a.labels = "part: web"
	a.selector += ", part: web"
}

func (a *servedApp) renamePort() {
	a.port = "web"
	a.targetPort = "web"
}

func (a *servedApp) renameWorkload() {
	a.workload += "-next"
	a.selector = "app: " + a.workload
}

func (a *servedApp) comeLater() {
	a.serviceAnnotations = `terraform-provider-component/apply-order: "2"`
}

func (a *servedApp) startSlowly() { a.podAnnotations = "cluster.test/ready-after: 2s" }

func (a *servedApp) endPodsFirst() { a.spec = "strategy: {type: Recreate}" }

func manifestsOfApps(apps []servedApp) (manifests string) {
	for _, app := range apps {
		manifests += app.manifests()
	}
	return manifests
}

// saidOfService returns the lines of a warning about one Service.
func saidOfService(warning, name string) string {
	return regexp.MustCompile(`Service/\S+/` + name + ` .*(\n {5}.*)*`).FindString(warning)
}

// endpointWatch knows what Kubernetes' own controller has made of Services with one port.
type endpointWatch struct {
	mu sync.Mutex
	// serving are the names of the EndpointSlices with a port and a ready pod, by Service.
	serving map[string]sets.Set[string]
	gaps    map[string]bool
}

// watchEndpoints returns once all the Services serve.
func (r *rig) watchEndpoints(apps []servedApp) *endpointWatch {
	r.Helper()
	client := r.others.Dynamic().Resource(discoveryv1.SchemeGroupVersion.WithResource("endpointslices")).Namespace(r.namespace)
	events, err := client.Watch(r.Context(), metav1.ListOptions{})
	r.must(err)
	w := &endpointWatch{serving: map[string]sets.Set[string]{}, gaps: map[string]bool{}}
	var reader sync.WaitGroup
	r.Cleanup(reader.Wait)
	reader.Go(func() {
		for event := range events.ResultChan() {
			w.enter(event)
		}
		if r.Context().Err() == nil {
			r.Error("the watch of the EndpointSlices has ended early")
		}
	})
	for _, app := range apps {
		r.eventually(app.name+" serves", func() bool { return w.serves(app.name) })
	}
	return w
}

func (w *endpointWatch) enter(event watch.Event) {
	var slice discoveryv1.EndpointSlice
	obj, ok := event.Object.(*unstructured.Unstructured)
	if !ok || runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &slice) != nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	service := slice.Labels[discoveryv1.LabelServiceName]
	isReady := slices.ContainsFunc(slice.Endpoints, func(e discoveryv1.Endpoint) bool { return *e.Conditions.Ready })
	switch {
	case isReady && len(slice.Ports) > 0 && event.Type != watch.Deleted:
		w.serving[service] = w.serving[service].Union(sets.New(slice.Name))
	case w.serving[service].Has(slice.Name):
		w.serving[service].Delete(slice.Name)
		w.gaps[service] = w.gaps[service] || w.serving[service].Len() == 0
	}
}

func (w *endpointWatch) serves(service string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.serving[service].Len() > 0
}

func (w *endpointWatch) hadGap(service string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.gaps[service]
}

// awaitEndpoints waits until the pods that leave are gone, and the watch has seen a Service that came after that.
func (r *rig) awaitEndpoints(w *endpointWatch, former, apps []servedApp) {
	r.Helper()
	for i, app := range apps {
		r.eventually("the former pods of "+app.name+" are gone", func() bool {
			return former[i].workload == app.workload || len(r.pods(former[i].workload)) == 0
		})
	}
	r.create(newServedApp("last").manifests())
	r.eventually("the watch has caught up", func() bool { return w.serves("last") })
}
