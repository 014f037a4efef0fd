package cluster

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

// PVCLists lists the PVCs of each namespace once, and each type of their owners. It serves a step that asks
// about many objects. The zero value is ready for concurrent use.
type PVCLists struct {
	// OwnerTimeout is how long a custom type of owners may take to answer; zero for no limit.
	OwnerTimeout time.Duration

	pvcs   memo[string, pvcList]
	owners memo[ownerScope, ownersByUID]
}

type pvcList struct {
	items []metav1.PartialObjectMetadata
	// allowed is false if the user has no permission to list PVCs. Then items is empty.
	allowed bool
}

// ownerScope is a type of owners in one namespace or, if that is empty, in all.
type ownerScope struct {
	gvk       schema.GroupVersionKind
	namespace string
}

type ownersByUID map[types.UID]*metav1.PartialObjectMetadata

// In returns the PVCs of a namespace, or those of all namespaces for the empty name. Without permission to list them,
// allowed is false, and there is no error.
func (l *PVCLists) In(
	ctx context.Context, c *Cluster, namespace string,
) (_ []metav1.PartialObjectMetadata, allowed bool, _ error) {
	list, err := l.pvcs.get(namespace, func() (pvcList, error) {
		items, allowed, err := listIfAllowed(ctx, c, PVCType, namespace)
		return pvcList{items, allowed}, err
	})
	return list.items, list.allowed, err
}

// owner returns the object that an owner reference names, or nil if it is not found. namespace is that of the custom
// resource whose PVCs are traced, and is empty for a cluster-scoped one.
func (l *PVCLists) owner(
	ctx context.Context, c *Cluster, namespace string, ref metav1.OwnerReference,
) (*metav1.PartialObjectMetadata, error) {
	scope := ownerScope{schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind), namespace}
	owners, err := l.owners.get(scope, func() (ownersByUID, error) {
		if !loss.IsCustom(scope.gvk.GroupKind()) {
			// A built-in kind, such as StatefulSet, depends on no conversion webhook or aggregated API server.
			return scope.list(ctx, c)
		}

		limited := ctx
		if l.OwnerTimeout > 0 {
			var cancel context.CancelFunc
			limited, cancel = context.WithTimeout(ctx, l.OwnerTimeout)
			defer cancel()
		}
		owners, err := scope.list(limited, c)

		// If only this kind fails or is too slow, as when its operator is down, callers may go on without it. The end
		// of the caller's context is no such failure.
		failedByItself := err != nil && ctx.Err() == nil
		if failedByItself && (IsUnreadable(err) || limited.Err() != nil) {
			return nil, &UnreadableOwnersError{scope.gvk.GroupKind(), err}
		}
		return owners, err
	})
	return owners[ref.UID], err
}

// list returns the objects of the scope by UID. Without permission to list them, there are none.
func (s ownerScope) list(ctx context.Context, c *Cluster) (ownersByUID, error) {
	served, err := c.Catalog.AnyTypeFor(ctx, s.gvk)
	switch {
	case err != nil && ReasonOf(err) != NotServed:
		return nil, err
	case err != nil, !served.Namespaced && s.namespace != "":
		// Either the kind is not served. Or it is cluster-scoped, while the custom resource whose PVCs are traced is
		// in a namespace. That resource can only own objects in its namespace, so the chain cannot lead to it.
		return ownersByUID{}, nil //nolint:nilerr // A kind that is not served has no objects.
	}

	items, _, err := listIfAllowed(ctx, c, served, s.namespace)
	owners := make(ownersByUID, len(items))
	for i := range items {
		owners[items[i].UID] = &items[i]
	}
	return owners, err
}

// memo keeps the first answer for each key, even if that is an error.
type memo[K comparable, V any] struct {
	mu      sync.Mutex
	answers map[K]func() (V, error)
}

// get returns the answer for a key, and calls read only for the first request. Reads of different keys run in
// parallel.
func (m *memo[K, V]) get(key K, read func() (V, error)) (V, error) {
	m.mu.Lock()
	if m.answers == nil {
		m.answers = map[K]func() (V, error){}
	}
	if m.answers[key] == nil {
		m.answers[key] = sync.OnceValues(read)
	}
	answer := m.answers[key]
	m.mu.Unlock()
	return answer()
}
