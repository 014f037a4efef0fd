package follow

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// mirrors are the watches for one component. Each keeps a copy of some objects, like the cache of an informer, and
// begins when it is first needed.
type mirrors struct {
	access *session.Access
	// changed has a value if something has changed since it was last read.
	changed chan struct{}
	open    map[cluster.Selection]*cluster.Mirror
	// refused has the errors of the watches that could not begin. They are not tried again.
	refused map[cluster.Selection]error
	// discovered identifies the record and the CRDs with which the types were last discovered.
	discovered string
}

func newMirrors(s *session.Access) *mirrors {
	return &mirrors{
		access:  s,
		changed: make(chan struct{}, 1),
		open:    map[cluster.Selection]*cluster.Mirror{},
		refused: map[cluster.Selection]error{},
	}
}

// notify signals a change without blocking. One signal that has not been read yet stands for any number of changes.
func (m *mirrors) notify() {
	select {
	case m.changed <- struct{}{}:
	default:
	}
}

// objects returns the selected objects. Their watch lasts as long as the context of the first call.
func (m *mirrors) objects(ctx context.Context, selected cluster.Selection) ([]*unstructured.Unstructured, error) {
	if m.open[selected] == nil && m.refused[selected] == nil {
		m.open[selected], m.refused[selected] = m.access.ProviderCluster().Mirror(ctx, selected, m.notify)
	}
	if err := m.refused[selected]; err != nil {
		return nil, err
	}
	return m.open[selected].Objects()
}

// version returns the resource version of one object; empty if it does not exist.
func (m *mirrors) version(ctx context.Context, served object.Type, namespace, name string) (string, error) {
	found, err := m.objects(ctx, cluster.Selection{Type: served, Namespace: namespace, Name: name})
	if len(found) == 0 {
		return "", err
	}
	return found[0].GetResourceVersion(), nil
}

// live returns the live objects of a record. version is the resource version of that record.
func (m *mirrors) live(ctx context.Context, rec *record.Record, version string) (observe.LiveObjects, error) {
	live, unserved, err := m.servedObjects(ctx, rec)
	if err != nil || !unserved {
		return live, err
	}

	// An apply may have installed the missing types. Discovery is costly, so it is only repeated if the record or one
	// of the component's CRDs has changed since the last time.
	state := []string{version}
	for id, obj := range live {
		if id.GroupKind() == crd.Kind {
			state = append(state, obj.GetResourceVersion())
		}
	}
	slices.Sort(state)
	if fmt.Sprint(state) == m.discovered {
		return live, nil
	}

	m.discovered = fmt.Sprint(state)
	m.access.ProviderCluster().Catalog.ForgetTypes(ctx)
	live, _, err = m.servedObjects(ctx, rec)
	return live, err
}

// servedObjects returns the live objects of a record whose types the cluster serves. unserved means that the type of
// another object was not found.
func (m *mirrors) servedObjects(
	ctx context.Context, rec *record.Record,
) (live observe.LiveObjects, unserved bool, err error) {
	// The objects that the component only waits for are not in its inventory, and lack its label.
	items := slices.Clone(rec.Inventory)
	for _, needed := range rec.Needed {
		items = append(items, *needed.Item())
		items[len(items)-1].OwnedByOthers = true
	}

	live = observe.LiveObjects{}
	read := map[cluster.Selection]bool{}
	for _, item := range items {
		gvk := schema.FromAPIVersionAndKind(item.APIVersion, item.ID.Kind)
		served, err := m.access.ProviderCluster().Catalog.AnyTypeFor(ctx, gvk)
		if err != nil {
			unserved = true
			continue
		}

		for _, selected := range m.selections(served, item, rec) {
			// Objects share the watches by label. A watch by name only begins if those have not found the object.
			needlessByName := selected.Name != "" && live[item.ID] != nil
			if read[selected] || needlessByName {
				continue
			}
			read[selected] = true

			found, err := m.objects(ctx, selected)
			// The user may lack the permission for an object of others, and a CRD may just have been deleted.
			if err != nil && !item.OwnedByOthers && cluster.ReasonOf(err) != cluster.NotServed {
				return nil, false, fmt.Errorf("watching %s: %w", item.ID, err)
			}
			for _, obj := range found {
				live[object.IDOf(obj)] = obj
			}
		}
	}
	return live, unserved, nil
}

// selections returns the watches that can find an object: first those by the ownership label, and then one by name.
func (m *mirrors) selections(served object.Type, item record.Item, rec *record.Record) []cluster.Selection {
	namespace := item.ID.Namespace
	if !served.Namespaced {
		namespace = ""
	}

	byName := cluster.Selection{Type: served, Namespace: namespace, Name: item.ID.Name}
	if item.OwnedByOthers {
		// The object does not have the component's label.
		return []cluster.Selection{byName}
	}

	var all []cluster.Selection
	for _, labels := range m.access.OwnerLabels().Selectors(rec.Owner()) {
		all = append(all, cluster.Selection{Type: served, Namespace: namespace, Labels: labels})
	}
	// A controller may have overwritten the label. But during a deletion, it is no surprise that the object is missing.
	isBeingDeleted := rec.Phase == record.Deleting || item.Phase == record.ItemDeleting
	if observe.MayBeOverwritten(&item) && !isBeingDeleted {
		all = append(all, byName)
	}
	return all
}

var replicaSetType = object.Type{
	GVK:        appsv1.SchemeGroupVersion.WithKind("ReplicaSet"),
	Resource:   appsv1.SchemeGroupVersion.WithResource("replicasets"),
	Namespaced: true,
}

// descendants returns the pods in the namespaces of the workloads among some objects, with the ReplicaSets that tie
// them to Deployments. Without permission, there are none.
func (m *mirrors) descendants(ctx context.Context, live observe.LiveObjects) *diagnosis.Descendants {
	var all []*unstructured.Unstructured
	namespaces := map[string]bool{}
	for id, obj := range live {
		if id.GroupKind() == object.PodKind || object.ControlsPods(id.GroupKind()) {
			namespaces[obj.GetNamespace()] = true
		}
	}

	for namespace := range namespaces {
		for _, served := range []object.Type{cluster.PodType, replicaSetType} {
			found, _ := m.objects(ctx, cluster.Selection{Type: served, Namespace: namespace})
			all = append(all, found...)
		}
	}
	return diagnosis.DescendantsOf(all)
}
