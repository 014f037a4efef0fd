package judge

import (
	"context"
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// provider is the user agent and the field manager of the provider.
const provider = "terraform-provider-component"

// Watch is the [Cluster] of a test during one apply.
//
// With -auto-approve, the objects of interest are only known afterwards. So it notes the resource version of the
// cluster, and later lists objects at that version. The API server keeps it for at least five minutes.
type Watch struct {
	connection
	ctx context.Context
	// suffix is in the names or namespaces of the test's objects; empty if the cluster is the test's own.
	suffix  string
	audit   *testcluster.Audit
	version string

	writes  Writes
	served  map[string][]servedType
	objects map[ID]States
}

type connection struct {
	client    dynamic.Interface
	discovery *discovery.DiscoveryClient
}

// connections caches the connections by kubeconfig.
var connections sync.Map

func connect(kubeconfig string) (connection, error) {
	if known, ok := connections.Load(kubeconfig); ok {
		return known.(connection), nil
	}
	config, err := live.Config(kubeconfig)
	if err != nil {
		return connection{}, err
	}
	client, errClient := dynamic.NewForConfig(config)
	types, errTypes := discovery.NewDiscoveryClientForConfig(config)
	if err := errors.Join(errClient, errTypes); err != nil {
		return connection{}, err
	}
	connections.Store(kubeconfig, connection{client, types})
	return connection{client, types}, nil
}

// Begin starts to watch a cluster. Call it right before an apply.
func Begin(tb testing.TB, kubeconfig, suffix string) (*Watch, error) {
	tb.Helper()
	connected, err := connect(kubeconfig)
	if err != nil {
		return nil, err
	}
	w := &Watch{
		connection: connected, ctx: context.WithoutCancel(tb.Context()), suffix: suffix, audit: testcluster.OpenAudit(tb, kubeconfig),
		served: map[string][]servedType{}, objects: map[ID]States{},
	}
	list, err := w.client.Resource(schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}).List(w.ctx, named("default"))
	if err != nil {
		return nil, err
	}
	w.version = list.GetResourceVersion()
	return w, nil
}

func named(name string) metav1.ListOptions {
	return metav1.ListOptions{FieldSelector: fields.OneTermEqualSelector("metadata.name", name).String()}
}

// bookkeeper matches the controllers of Kubernetes that write to an object without changing what its manifest sets.
var bookkeeper = regexp.MustCompile(`\) kubernetes/\S+/(deployment-controller|persistent-volume-binder|pvc?-protection-controller|generic-garbage-collector)$`)

// End reads the audit log. Call it right after the apply, with all that Terraform has printed.
func (w *Watch) End(tb testing.TB, output Output) {
	tb.Helper()
	printed := output.mentions()
	logged := w.audit.Writes(tb, func(write testcluster.Write) bool {
		// Other tests use the cluster at the same time.
		isOurs := strings.Contains(write.Resource+"/"+write.Namespace+"/"+write.Name, w.suffix) ||
			write.Namespace != "" && strings.Contains(printed, "/"+write.Namespace+"/"+write.Name+`"`)
		_, part, _ := strings.Cut(write.Resource, "/")
		return isOurs && !write.DryRun && write.Code < http.StatusMultipleChoices && write.Name != "" && (part == "" || part == "scale") &&
			!bookkeeper.MatchString(write.UserAgent)
	})
	for _, write := range logged {
		resource := schema.ParseGroupResource(strings.TrimSuffix(write.Resource, "/scale"))
		id := ID{Kind: w.kindOf(resource, printed), Group: resource.Group, Namespace: write.Namespace, Name: write.Name}
		if id.Kind == "Namespace" {
			id.Namespace = ""
		}
		effect := Updates
		if write.Verb == "delete" {
			effect = Deletes
		} else if write.Code == http.StatusCreated {
			effect = Creates
		}
		w.writes = append(w.writes, Write{ID: id, Effect: effect, ByOthers: write.UserAgent != provider})
	}
}

// Writes implements [Cluster].
func (w *Watch) Writes() Writes { return w.writes }

// servedType is a version of a kind.
type servedType struct {
	kind       string
	resource   schema.GroupVersionResource
	namespaced bool
}

// typesOf returns the types of an API group, those of the preferred version first. Tests add and remove groups all
// the time, so it asks for no others. A group that does not answer has none.
func (w *Watch) typesOf(group string) []servedType {
	types, known := w.served[group]
	if known {
		return types
	}
	found := metav1.APIGroup{Versions: []metav1.GroupVersionForDiscovery{{Version: "v1"}}}
	if group != "" && w.discovery.RESTClient().Get().AbsPath("/apis", group).Do(w.ctx).Into(&found) != nil {
		found.Versions = nil
	}
	for _, version := range found.Versions {
		at := schema.GroupVersion{Group: group, Version: version.Version}
		list, err := w.discovery.ServerResourcesForGroupVersion(at.String())
		if err != nil {
			continue
		}
		for _, r := range list.APIResources {
			if !strings.Contains(r.Name, "/") {
				types = append(types, servedType{kind: r.Kind, resource: at.WithResource(r.Name), namespaced: r.Namespaced})
			}
		}
	}
	w.served[group] = types
	return types
}

// kindOf returns the kind of a resource. If the apply has deleted its CRD, only the plan still has it.
func (w *Watch) kindOf(resource schema.GroupResource, printed string) string {
	types := w.typesOf(resource.Group)
	if i := slices.IndexFunc(types, func(t servedType) bool { return t.resource.Resource == resource.Resource }); i >= 0 {
		return types[i].kind
	}
	for _, found := range regexp.MustCompile(`(\w+)\.`+regexp.QuoteMeta(resource.Group)+`/`).FindAllStringSubmatch(printed, -1) {
		ending, ok := strings.CutPrefix(resource.Resource, strings.TrimSuffix(strings.ToLower(found[1]), "y"))
		if ok && slices.Contains([]string{"", "s", "es", "ys", "ies"}, ending) {
			return found[1]
		}
	}
	return resource.Resource
}

// versionsOf returns the served versions of the kind of an object.
func (w *Watch) versionsOf(id ID) []servedType {
	return slices.DeleteFunc(slices.Clone(w.typesOf(id.Group)), func(t servedType) bool { return t.kind != id.Kind })
}

// Read implements [Cluster]. The object has the API version in which the provider has applied it.
func (w *Watch) Read(id ID) (States, error) {
	object, known := w.objects[id]
	if known {
		return object, nil
	}
	versions := w.versionsOf(id)
	if len(versions) == 0 {
		return States{Unserved: true}, nil
	}
	served := versions[0]
	after, err := w.list(served, id, named(id.Name))
	if i := slices.IndexFunc(versions, func(t servedType) bool { return wasAppliedIn(after, t) }); i > 0 {
		served = versions[i]
		after, err = w.list(served, id, named(id.Name))
	}
	earlier := named(id.Name)
	earlier.ResourceVersion, earlier.ResourceVersionMatch = w.version, metav1.ResourceVersionMatchExact
	before, errBefore := w.list(served, id, earlier)
	if err := errors.Join(err, errBefore); err != nil {
		return States{}, err
	}
	w.objects[id] = States{Before: before, After: after}
	return w.objects[id], nil
}

// List implements [Cluster].
func (w *Watch) List(kind ID) ([]States, error) {
	versions := w.versionsOf(kind)
	if len(versions) == 0 {
		return nil, nil
	}

	client := w.client.Resource(versions[0].resource).Namespace(kind.Namespace)
	after, errAfter := client.List(w.ctx, metav1.ListOptions{})
	before, errBefore := client.List(w.ctx, metav1.ListOptions{
		ResourceVersion:      w.version,
		ResourceVersionMatch: metav1.ResourceVersionMatchExact,
	})
	if err := errors.Join(errAfter, errBefore); err != nil {
		return nil, err
	}

	var all []States
	indexes := map[string]int{}
	for i, object := range before.Items {
		indexes[object.GetName()] = i
		all = append(all, States{Before: &object})
	}
	for _, object := range after.Items {
		if i, existed := indexes[object.GetName()]; existed {
			all[i].After = &object
		} else {
			all = append(all, States{After: &object})
		}
	}
	return all, nil
}

func wasAppliedIn(object *unstructured.Unstructured, t servedType) bool {
	return object != nil && slices.ContainsFunc(object.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == provider && entry.APIVersion == t.resource.GroupVersion().String()
	})
}

// list returns nil if the object does not exist. For a custom resource whose key has no namespace, it prefers the
// one that the provider has written.
func (w *Watch) list(t servedType, id ID, options metav1.ListOptions) (*unstructured.Unstructured, error) {
	if !t.namespaced {
		id.Namespace = ""
	} else if written := w.writes.on(id); len(written) > 0 {
		id = written[0].ID
	}
	list, err := w.client.Resource(t.resource).Namespace(id.Namespace).List(w.ctx, options)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for _, item := range list.Items {
		if item.GetNamespace() == id.Namespace || strings.Contains(item.GetNamespace(), w.suffix) {
			return &item, nil
		}
	}
	return nil, nil
}

// Defaulted implements [Cluster] with a dry run.
func (w *Watch) Defaulted(object *unstructured.Unstructured) *unstructured.Unstructured {
	kind := object.GroupVersionKind()
	for _, t := range w.versionsOf(ID{Kind: kind.Kind, Group: kind.Group}) {
		if t.resource.Version != kind.Version {
			continue
		}
		client, object := w.client.Resource(t.resource).Namespace(object.GetNamespace()), object.DeepCopy()
		for {
			// A controller may have written the status since.
			current, err := client.Get(w.ctx, object.GetName(), metav1.GetOptions{})
			if err != nil {
				return nil
			}
			object.SetResourceVersion(current.GetResourceVersion())
			stored, err := client.Update(w.ctx, object, metav1.UpdateOptions{DryRun: []string{metav1.DryRunAll}})
			if !apierrors.IsConflict(err) || current.GetUID() != object.GetUID() {
				return stored
			}
		}
	}
	return nil
}
