package observe

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kengine "sigs.k8s.io/cli-utils/pkg/kstatus/polling/engine"
	"sigs.k8s.io/cli-utils/pkg/kstatus/polling/event"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/cli-utils/pkg/kstatus/watcher"
	kobject "sigs.k8s.io/cli-utils/pkg/object"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Watch reports changes of an owner's objects, and of single objects of others, until the context
// ends.
func Watch(ctx context.Context, s *session.Access, owner component.Owner, ids, others []object.ID) <-chan event.Event {
	merged := make(chan event.Event)
	var open sync.WaitGroup
	forward := func(events <-chan event.Event) {
		open.Go(func() {
			for e := range events {
				merged <- e
			}
		})
	}
	if len(ids) > 0 {
		for _, selector := range s.Marks().Selectors(owner) {
			// The provider has validated the prefix, and the hash is in base32.
			owned, _ := labels.Parse(selector)
			forward(watch(ctx, s, &watcher.Filters{Labels: owned}, ids))
		}
	}
	for _, id := range others {
		forward(watch(ctx, s, &watcher.Filters{Fields: fields.OneTermEqualSelector(metav1.ObjectNameField, id.Name)}, []object.ID{id}))
	}
	go func() {
		open.Wait()
		close(merged)
	}()
	return merged
}

// watch reports changes of the objects that both a filter and a list select.
func watch(ctx context.Context, s *session.Access, filters *watcher.Filters, ids []object.ID) <-chan event.Event {
	set := make(kobject.ObjMetadataSet, len(ids))
	for i, id := range ids {
		set[i] = kobject.ObjMetadata{Namespace: id.Namespace, Name: id.Name, GroupKind: id.GroupKind()}
	}
	w := &watcher.DefaultStatusWatcher{
		DynamicClient: s.Cluster.Dynamic(),
		Mapper:        s.Cluster.Catalog.Mapper(),
		ResyncPeriod:  time.Hour,
		StatusReader:  bareReader{},
		Indexers:      watcher.DefaultIndexers(),
		Filters:       filters,
	}
	return w.Watch(ctx, set, watcher.Options{RESTScopeStrategy: watcher.RESTScopeNamespace})
}

// Drain ends a watch and discards its remaining events.
func Drain(cancel context.CancelFunc, events <-chan event.Event) {
	cancel()
	go func() {
		for range events { //nolint:revive // reading is all that is wanted
		}
	}()
}

// IDOf returns the identity of an object that a watch reports.
func IDOf(m kobject.ObjMetadata) object.ID {
	return object.ID{Group: m.GroupKind.Group, Kind: m.GroupKind.Kind, Namespace: m.Namespace, Name: m.Name}
}

// bareReader passes watched objects on. Package status decides about readiness later, with the
// hints of each object and without reading its pods.
type bareReader struct{}

func (bareReader) Supports(schema.GroupKind) bool { return true }

func (bareReader) ReadStatus(_ context.Context, _ kengine.ClusterReader, id kobject.ObjMetadata) (*event.ResourceStatus, error) {
	return &event.ResourceStatus{Identifier: id, Status: kstatus.UnknownStatus}, nil
}

func (bareReader) ReadStatusForObject(_ context.Context, _ kengine.ClusterReader, obj *unstructured.Unstructured) (*event.ResourceStatus, error) {
	return &event.ResourceStatus{
		Identifier: kobject.UnstructuredToObjMetadata(obj), Status: kstatus.UnknownStatus, Resource: obj,
	}, nil
}
