package prune

import (
	"context"
	"maps"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// family holds the objects with owners in the API groups of some custom resources.
//
// A custom resource can be gone long before the objects that it owned, such as the machines of a pool. Their
// operator must outlive them, and the next stage or component may delete it. So a stage waits for them.
type family struct {
	// heads are the custom resources.
	heads   map[object.ID]bool
	members map[scope][]metav1.PartialObjectMetadata
	// gone are the deleted heads, and the members that have disappeared because of them. doomed are the
	// members that are about to.
	gone, doomed map[types.UID]bool
}

// scope is what one request lists.
type scope struct {
	served    object.Type
	namespace string
}

func (s scope) idOf(item metav1.PartialObjectMetadata) object.ID {
	return object.ID{Group: s.served.GVK.Group, Kind: s.served.GVK.Kind, Namespace: item.Namespace, Name: item.Name}
}

// readFamily reads the family of a stage. That must precede the deletion, which breaks the chains of owners.
// Objects that cannot be listed are not known to exist, and are left out.
func (r *Remover) readFamily(ctx context.Context, stage []*record.Removal) *family {
	f := &family{heads: map[object.ID]bool{}, members: map[scope][]metav1.PartialObjectMetadata{}, gone: map[types.UID]bool{}}
	namespaces := map[string][]string{}
	for _, removal := range stage {
		if id := removal.Item.ID; !object.IsBuiltin(id.Group) && !removal.Item.Patch && !r.Guard.Keeps(removal) {
			f.heads[id], namespaces[id.Group] = true, append(namespaces[id.Group], id.Namespace)
		}
	}
	if len(f.heads) == 0 {
		return f
	}
	ctx, cancel := context.WithTimeout(ctx, r.Access.Silence)
	defer cancel()
	all, _ := r.Access.ProviderCluster().Catalog.DeletableTypes(ctx, func(gv schema.GroupVersion) bool { return namespaces[gv.Group] != nil })
	for _, served := range all {
		if slices.Contains(namespaces[served.GVK.Group], "") {
			f.members[scope{served, ""}] = nil
		} else if served.Namespaced {
			for _, namespace := range namespaces[served.GVK.Group] {
				f.members[scope{served, namespace}] = nil
			}
		}
	}
	r.reread(ctx, f)
	return f
}

// reread lists the members of a family again, and drops the scopes that have none. After an error, a scope
// keeps its members.
func (r *Remover) reread(ctx context.Context, f *family) {
	var mu sync.Mutex
	var group errgroup.Group
	group.SetLimit(r.Access.Options.Workers)
	for _, in := range slices.Collect(maps.Keys(f.members)) {
		group.Go(func() error {
			items, err := r.Access.ProviderCluster().ListStored(ctx, in.served, in.namespace, "")
			mu.Lock()
			defer mu.Unlock()
			if err == nil {
				f.enter(in, items)
			}
			if len(f.members[in]) == 0 {
				delete(f.members, in)
			}
			return nil
		})
	}
	_ = group.Wait()
}

// enter replaces the members in a scope.
func (f *family) enter(in scope, items []metav1.PartialObjectMetadata) {
	for _, former := range f.members[in] {
		f.gone[former.UID] = f.gone[former.UID] || f.doomed[former.UID] // A head can be a member, too.
	}
	for _, item := range items {
		delete(f.gone, item.UID)
	}
	f.members[in] = slices.DeleteFunc(items, func(item metav1.PartialObjectMetadata) bool { return len(item.OwnerReferences) == 0 })
}

// isHead reports whether an owner reference of an object names a head.
func (f *family) isHead(item metav1.PartialObjectMetadata, ref metav1.OwnerReference) bool {
	id := object.ID{Group: schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).Group, Kind: ref.Kind, Name: ref.Name}
	inside := id
	inside.Namespace = item.Namespace
	return f.heads[id] || f.heads[inside]
}

// hasHeirs reports whether a head owns a member.
func (f *family) hasHeirs() bool {
	for _, items := range f.members {
		for _, item := range items {
			if slices.ContainsFunc(item.OwnerReferences, func(ref metav1.OwnerReference) bool { return f.isHead(item, ref) }) {
				return true
			}
		}
	}
	return false
}

// leaving returns the members that Kubernetes deletes because of the heads. A member stays if it has another
// owner. If an earlier run has deleted a head, only its name is known, and its members are terminating by now.
func (f *family) leaving() lingering {
	found := lingering{}
	f.doomed = map[types.UID]bool{}
	for known := -1; known < len(found); {
		known = len(found)
		for in, items := range f.members {
			for _, item := range items {
				terminating := item.DeletionTimestamp != nil
				others := slices.DeleteFunc(slices.Clone(item.OwnerReferences), func(ref metav1.OwnerReference) bool {
					return f.gone[ref.UID] || f.doomed[ref.UID] || terminating && f.isHead(item, ref)
				})
				if len(others) == 0 || terminating && len(others) < len(item.OwnerReferences) {
					found[in.idOf(item)], f.doomed[item.UID] = item, true
				}
			}
		}
	}
	return found
}

// awaitFamily waits for the members that leave with the deleted heads.
func (r *Remover) awaitFamily(ctx context.Context, f *family) error {
	f.leaving() // Some of them may disappear before the first read.
	return r.awaitLingering(ctx, func() (lingering, error) {
		r.reread(ctx, f)
		return f.leaving(), nil
	})
}
