// Package left finds what components have left in the cluster, by the label [component.OwnerLabels.LeftBy]. No record
// lists these objects.
//
// Searching all kinds would cost too many requests. So it only looks for what holds data or a password: Namespaces,
// PersistentVolumes, CRDs, PVCs, Secrets, StatefulSets, and the custom kinds that control a PVC or a StatefulSet.
package left

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// Object is an object without an owner.
type Object struct {
	ID       object.ID
	Metadata *metav1.PartialObjectMetadata
}

// Found is the result of a search. Its lists are sorted.
type Found struct {
	// Labelled are the objects with the label.
	Labelled []Object
	// InUse are the PVCs that a component has released, and that lack the label because a workload mounts them.
	InUse []Object
	// Unlisted are the kinds for which a request has failed, as for a missing permission.
	Unlisted []string
}

// IDs returns the IDs of objects.
func IDs(objects []Object) []object.ID {
	ids := make([]object.ID, len(objects))
	for i, o := range objects {
		ids[i] = o.ID
	}
	return ids
}

// manyNamespaces is the number from which one list of the whole cluster replaces those of single namespaces.
const manyNamespaces = 4

// OfOwner returns what one component has left. namespaces are those of its objects. The search adds the ones in which
// it has left a PVC, and those that it has left itself.
func OfOwner(ctx context.Context, s *session.Access, owner component.Owner, namespaces []string) Found {
	search := newSearch(s, s.OwnerLabels().LeftSelector(owner))
	known := sets.New(namespaces...).Delete("")
	var lists parallel.WaitGroup
	lists.Go(func() { search.listAll(ctx, append(clusterTypes(), cluster.PVCType), []string{""}) })
	lists.Go(func() { search.listBuiltins(ctx, sets.List(known)) })
	lists.Wait()

	all := known.Clone()
	for id := range search.labelled {
		if id.GroupKind() == object.NamespaceKind {
			all.Insert(id.Name)
		} else if id.Namespace != "" {
			all.Insert(id.Namespace)
		}
	}
	search.listBuiltins(ctx, sets.List(all.Difference(known)))
	search.listControllers(ctx, sets.List(all))

	found := search.found()
	found.Labelled = slices.DeleteFunc(found.Labelled, func(o Object) bool { return !s.OwnerLabels().IsLeftBy(o.Metadata, owner) })
	found.InUse = slices.DeleteFunc(found.InUse, func(o Object) bool { return !s.OwnerLabels().IsLeftFor(o.Metadata, owner) })
	return found
}

// In returns what all components have left in a namespace or, if that is empty, in the cluster.
func In(ctx context.Context, s *session.Access, namespace string) Found {
	search := newSearch(s, s.OwnerLabels().LeftBy())
	if namespace == "" {
		search.listAll(ctx, clusterTypes(), []string{""})
	}
	search.listBuiltins(ctx, []string{namespace})
	search.listControllers(ctx, []string{namespace})
	return search.found()
}

// search collects the answers of concurrent lists.
type search struct {
	access   *session.Access
	selector string

	mu              sync.Mutex
	labelled, inUse map[object.ID]Object
	unlisted        map[string]bool
	// controllers are the custom kinds that control a listed object.
	controllers map[schema.GroupVersionKind]bool
}

func newSearch(s *session.Access, selector string) *search {
	return &search{
		access:      s,
		selector:    selector,
		labelled:    map[object.ID]Object{},
		inUse:       map[object.ID]Object{},
		unlisted:    map[string]bool{},
		controllers: map[schema.GroupVersionKind]bool{},
	}
}

func clusterTypes() []object.Type {
	return []object.Type{cluster.NamespaceType, cluster.BuiltinType(object.VolumeKind), cluster.BuiltinType(object.CRDKind)}
}

// listBuiltins searches the built-in kinds that have a namespace.
func (s *search) listBuiltins(ctx context.Context, namespaces []string) {
	// The PVCs and StatefulSets of a custom resource have no label, but tell its kind. So these lists have no selector.
	var lists parallel.WaitGroup
	lists.Go(func() { s.list(ctx, cluster.PVCType, namespaces, "") })
	lists.Go(func() { s.list(ctx, cluster.BuiltinType(object.StatefulSetKind), namespaces, "") })
	lists.Go(func() { s.list(ctx, cluster.BuiltinType(object.SecretKind), namespaces, s.selector) })
	lists.Wait()
}

// listControllers searches the custom kinds that the earlier lists have shown.
func (s *search) listControllers(ctx context.Context, namespaces []string) {
	var custom []object.Type
	for kind := range s.controllers {
		// A kind that is not served has no objects.
		if served, err := s.access.Cluster.Catalog.AnyTypeFor(ctx, kind); err == nil {
			custom = append(custom, served)
		}
	}
	s.listAll(ctx, custom, namespaces)
}

// listAll lists the labelled objects of several types at once.
func (s *search) listAll(ctx context.Context, types []object.Type, namespaces []string) {
	var lists parallel.WaitGroup
	for _, served := range types {
		lists.Go(func() { s.list(ctx, served, namespaces, s.selector) })
	}
	lists.Wait()
}

// list notes the objects of one type. The empty namespace stands for all.
func (s *search) list(ctx context.Context, served object.Type, namespaces []string, selector string) {
	if !served.Namespaced {
		namespaces = []string{""}
	}
	if len(namespaces) >= manyNamespaces {
		if all, err := s.access.Cluster.ListMetadata(ctx, served, "", selector); err == nil {
			s.note(served, all, nil)
			return
		}
	}

	for _, namespace := range namespaces {
		all, err := s.access.Cluster.ListMetadata(ctx, served, namespace, selector)
		s.note(served, all, err)
	}
}

func (s *search) note(served object.Type, all []metav1.PartialObjectMetadata, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	kind := served.GVK.GroupKind()
	if err != nil {
		s.unlisted[kind.String()] = true
	}

	labels := s.access.OwnerLabels()
	for i := range all {
		live := &all[i]
		if ref := metav1.GetControllerOf(live); ref != nil {
			if controller := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind); loss.IsCustom(controller.GroupKind()) {
				s.controllers[controller] = true
			}
		}

		id := object.ID{Group: kind.Group, Kind: kind.Kind, Namespace: live.Namespace, Name: live.Name}
		switch {
		case live.DeletionTimestamp != nil, labels.OwnerOf(live) != component.LiveOwner{}:
			// An operator may copy the labels of its resource to the objects that it controls.
		case live.Labels[labels.LeftBy()] != "":
			s.labelled[id] = Object{id, live}
		case kind == object.PVCKind && labels.IsDisowned(live):
			s.inUse[id] = Object{id, live}
		}
	}
}

func (s *search) found() Found {
	byID := func(a, b Object) int { return strings.Compare(a.ID.String(), b.ID.String()) }
	return Found{
		Labelled: slices.SortedFunc(maps.Values(s.labelled), byID),
		InUse:    slices.SortedFunc(maps.Values(s.inUse), byID),
		Unlisted: slices.Sorted(maps.Keys(s.unlisted)),
	}
}
