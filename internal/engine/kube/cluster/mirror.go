package cluster

import (
	"context"
	"errors"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"
)

// Mirror is a copy of some objects that a watch keeps up to date.
type Mirror struct {
	store   cache.Store
	refusal atomic.Pointer[error]
}

// Mirror reads objects, and watches them until the context ends. It calls changed after each change,
// from another goroutine. If the connection breaks later, the watch resumes by itself.
func (c *Cluster) Mirror(ctx context.Context, selected Selection, changed func()) (*Mirror, error) {
	informer := newInformer(c.resource(selected.Type, selected.Namespace), selected, &unstructured.Unstructured{}, changed)
	m := &Mirror{store: informer.GetStore()}
	ctx, stop := context.WithCancelCause(ctx)
	// This only fails for an informer that has started.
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
	if err := runInformer(ctx, informer); err != nil {
		return nil, err
	}
	return m, nil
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
