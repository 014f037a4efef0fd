package cluster

import (
	"context"
	"errors"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Selection names objects of one type. An empty field selects all.
type Selection struct {
	Type                    object.Type
	Namespace, Name, Labels string
}

// Mirror is a copy of some objects that a watch keeps up to date.
type Mirror struct {
	store   cache.Store
	refusal atomic.Pointer[error]
}

// Mirror reads objects, and watches them until the context ends. It calls changed after each change,
// from another goroutine. If the connection breaks later, the watch resumes by itself.
func (c *Cluster) Mirror(ctx context.Context, selected Selection, changed func()) (*Mirror, error) {
	informer := cache.NewSharedIndexInformer(c.listWatch(selected), &unstructured.Unstructured{}, 0, nil)
	m := &Mirror{store: informer.GetStore()}
	ctx, stop := context.WithCancelCause(ctx)
	// These two calls only fail for an informer that has started.
	_ = informer.SetWatchErrorHandler(func(_ *cache.Reflector, err error) {
		if apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err) || !informer.HasSynced() {
			if answer, ok := errors.AsType[*apierrors.StatusError](err); ok {
				err = answer // The informer adds the name of a Go type.
			}
			m.refusal.Store(&err)
			stop(err)
			changed()
		}
	})
	_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(any) { changed() }, UpdateFunc: func(_, _ any) { changed() }, DeleteFunc: func(any) { changed() },
	})
	go informer.RunWithContext(ctx)
	select {
	case <-informer.HasSyncedChecker().Done():
		return m, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

func (c *Cluster) listWatch(selected Selection) *cache.ListWatch {
	client := c.resource(selected.Type, selected.Namespace)
	narrowed := func(options metav1.ListOptions) metav1.ListOptions {
		if options.LabelSelector = selected.Labels; selected.Name != "" {
			options.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, selected.Name).String()
		}
		return options
	}
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return client.List(ctx, narrowed(options))
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			return client.Watch(ctx, narrowed(options))
		},
	}
}

// Objects returns the current objects. Don't change them. It fails if the API server has refused the
// watch.
func (m *Mirror) Objects() ([]*unstructured.Unstructured, error) {
	if err := m.refusal.Load(); err != nil {
		return nil, *err
	}
	var all []*unstructured.Unstructured
	for _, item := range m.store.List() {
		if obj, ok := item.(*unstructured.Unstructured); ok {
			all = append(all, obj)
		}
	}
	return all, nil
}
