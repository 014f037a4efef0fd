package cluster

import (
	"context"
	"maps"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// Mirror is a copy of some objects that an informer keeps up to date.
type Mirror struct {
	mu      sync.Mutex
	objects map[types.NamespacedName]*unstructured.Unstructured
	// refusal is the error that has ended the informer.
	refusal error
}

// Mirror reads objects, and watches them until the context ends. It returns after the first list, and fails if that
// does. It calls changed after each change, from another goroutine. If the connection breaks later, the watch resumes
// by itself.
func (c *Cluster) Mirror(ctx context.Context, selected Selection, changed func()) (*Mirror, error) {
	m := &Mirror{objects: map[types.NamespacedName]*unstructured.Unstructured{}}
	// After a deadline, an informer would list once more. Nobody looks at a mirror after its context has ended, so the
	// informer gets a context that is only cancelled.
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	context.AfterFunc(ctx, stop)

	synced := make(chan struct{})
	isSynced := false
	i := &informer{feed: feedOf(c.resource(selected.Type, selected.Namespace), selected)}
	i.changed = func(obj metav1.Object, deleted bool) {
		m.update(obj, deleted)
		changed()
	}
	i.listed = func(err error) {
		switch {
		case err == nil && !isSynced:
			isSynced = true
			close(synced)
		case err != nil && !isSynced, apierrors.IsForbidden(err), IsLoggedOut(err):
			// Any error of the first list ends the mirror. Later, only a lost permission or login does.
			m.refuse(err)
			stop()
			changed()
		}
	}

	go i.run(running)
	select {
	case <-synced:
		return m, nil
	case <-running.Done():
		// Either the first list has failed, or the caller's context has ended.
		if _, err := m.Objects(); err != nil {
			return nil, err
		}
		return nil, context.Cause(ctx)
	}
}

// update stores or removes an object. The informer of a mirror reports only unstructured objects.
func (m *Mirror) update(obj metav1.Object, deleted bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if whole, ok := obj.(*unstructured.Unstructured); ok && !deleted {
		m.objects[keyOf(obj)] = whole
	} else {
		delete(m.objects, keyOf(obj))
	}
}

// refuse makes [Mirror.Objects] fail from now on.
func (m *Mirror) refuse(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.refusal = err
}

// Objects returns the current objects. Don't change them. It fails if the API server has refused to
// list them.
func (m *Mirror) Objects() ([]*unstructured.Unstructured, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.refusal != nil {
		return nil, m.refusal
	}
	return slices.Collect(maps.Values(m.objects)), nil
}
