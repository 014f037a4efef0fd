package cluster

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// AwaitMetadata watches the objects that [Cluster.ListMetadata] would return until a condition on
// all of them holds. It fails if the context ends first.
func (c *Cluster) AwaitMetadata(ctx context.Context, t object.Type, namespace, selector string, holds func([]metav1.PartialObjectMetadata) bool) error {
	return c.await(ctx, Selection{Type: t, Namespace: namespace, Labels: selector}, holds)
}

// AwaitGone watches one object until it is gone, or until another one with the same name has taken
// its place. It fails when the context ends first.
func (c *Cluster) AwaitGone(ctx context.Context, t object.Type, namespace, name string, uid types.UID) error {
	return c.await(ctx, Selection{Type: t, Namespace: namespace, Name: name}, func(found []metav1.PartialObjectMetadata) bool {
		return !slices.ContainsFunc(found, func(obj metav1.PartialObjectMetadata) bool { return obj.UID == uid })
	})
}

// await watches the selected objects of a type until a condition on all of them holds.
func (c *Cluster) await(ctx context.Context, selected Selection, holds func([]metav1.PartialObjectMetadata) bool) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changed := make(chan struct{}, 1)
	informer := newInformer(c.metadata.Resource(selected.Type.Resource).Namespace(selected.Namespace), selected, &metav1.PartialObjectMetadata{}, func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	})
	if err := runInformer(ctx, informer); err != nil {
		return err
	}
	for !holds(metadataIn(informer.GetStore())) {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-changed:
		}
	}
	return nil
}

func metadataIn(store cache.Store) []metav1.PartialObjectMetadata {
	var all []metav1.PartialObjectMetadata
	for _, item := range store.List() {
		if obj, ok := item.(*metav1.PartialObjectMetadata); ok {
			all = append(all, *obj)
		}
	}
	return all
}
