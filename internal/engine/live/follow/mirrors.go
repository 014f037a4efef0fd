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

// mirrors are the watches for one component. Each begins when it is first needed.
type mirrors struct {
	access *session.Access
	// changed has a value if something has changed since it was last read.
	changed chan struct{}
	open    map[cluster.Selection]*cluster.Mirror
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

// live returns the objects of a record. version is that of the record.
func (m *mirrors) live(ctx context.Context, rec *record.Record, version string) (observe.LiveObjects, error) {
	live, unserved, err := m.served(ctx, rec)
	if err != nil || !unserved {
		return live, err
	}
	// An apply may have installed the missing types.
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
	live, _, err = m.served(ctx, rec)
	return live, err
}

// served returns the objects whose types the cluster serves, and whether there are others.
func (m *mirrors) served(
	ctx context.Context, rec *record.Record,
) (live observe.LiveObjects, unserved bool, err error) {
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
			needlessByName := selected.Name != "" && live[item.ID] != nil
			if read[selected] || needlessByName {
				continue
			}
			read[selected] = true
			found, err := m.objects(ctx, selected)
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

// selections returns the watches that find an object. One by name is only needed if the others fail.
func (m *mirrors) selections(served object.Type, item record.Item, rec *record.Record) []cluster.Selection {
	namespace := item.ID.Namespace
	if !served.Namespaced {
		namespace = ""
	}
	byName := cluster.Selection{Type: served, Namespace: namespace, Name: item.ID.Name}
	if item.OwnedByOthers {
		return []cluster.Selection{byName}
	}
	var all []cluster.Selection
	for _, labels := range m.access.OwnerLabels().Selectors(rec.Owner()) {
		all = append(all, cluster.Selection{Type: served, Namespace: namespace, Labels: labels})
	}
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

// family returns the pods of the workloads among some objects. Without permission, there are none.
func (m *mirrors) family(ctx context.Context, live observe.LiveObjects) *diagnosis.Descendants {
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
