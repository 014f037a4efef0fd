package safeguard

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// fate is what becomes of an object even if its type and Namespace stay. Kubernetes deletes a child only when all
// its owners are gone. So it has the lowest fate of its owners, and the order of the constants matters.
type fate int

const (
	// stays means that nothing is known to delete the object.
	stays fate = iota
	// follows means that the component deletes the object, or what it descends from.
	follows
	// terminates means that the deletion of the object, or of what it descends from, has been requested.
	terminates
	// garbage means that the owners are gone, and Kubernetes has yet to delete the object.
	garbage
)

// ownerGraph follows owner references through the objects that one check has read.
type ownerGraph struct {
	// isDeleted reports whether the component deletes the object with an ID.
	isDeleted func(object.ID) bool
	// following are the objects that leave with one that the component deletes, also from earlier checks. The
	// last check of a CRD reads only its own instances, and not their owners.
	following *session.Map[types.UID, bool]
	// listed are the scopes whose objects are all known. An owner that is missing from one no longer exists.
	listed  sets.Set[scope]
	objects map[object.ID]*occupant
	// fates caches the results of [ownerGraph.fateOf].
	fates map[*occupant]fate
}

// scope is what one request has listed. The namespace is empty for all.
type scope struct {
	kind      schema.GroupKind
	namespace string
}

func (g Safeguard) newOwnerGraph() *ownerGraph {
	return &ownerGraph{
		isDeleted: func(id object.ID) bool { return g.deleted[id] != nil || g.deletedByPeers.Has(id) },
		following: g.following,
		listed:    sets.New[scope](),
		objects:   map[object.ID]*occupant{},
		fates:     map[*occupant]fate{},
	}
}

// add stores all objects of a scope.
func (graph *ownerGraph) add(in scope, occupants []*occupant) {
	graph.listed.Insert(in)
	for _, o := range occupants {
		graph.objects[o.id] = o
	}
}

// fateOf returns the fate of an object. It notes for later checks which objects follow the component's deletions.
func (graph *ownerGraph) fateOf(o *occupant) fate {
	if _, known := graph.fates[o]; !known {
		graph.fates[o] = stays // Owner references can form a cycle.
		graph.fates[o] = graph.trace(o)
		if graph.fates[o] == follows {
			graph.following.Store(o.UID, true)
		}
	}
	return graph.fates[o]
}

// trace works out the fate of an object, which [ownerGraph.fateOf] caches.
func (graph *ownerGraph) trace(o *occupant) fate {
	inherited := garbage
	for _, ref := range o.OwnerReferences {
		inherited = min(inherited, graph.fateOfOwner(o, ref))
	}

	// The case for the owners comes before that for the deletion timestamp. So the child of an object that the
	// component deletes keeps the fate "follows" while it is terminating.
	switch {
	case o.own:
		return follows
	case len(o.OwnerReferences) > 0 && inherited != stays:
		return inherited
	case o.DeletionTimestamp != nil:
		return terminates
	case o.byProduct != nil && o.byProduct.Sources != nil:
		// Without an owner reference, a Flux HelmChart is still deleted with its HelmRelease.
		return graph.fateOfSources(o.byProduct.Sources(o.Name))
	}
	return stays
}

// fateOfOwner returns the fate that one owner passes on to a child.
func (graph *ownerGraph) fateOfOwner(child *occupant, ref metav1.OwnerReference) fate {
	for _, id := range possibleOwners(child, ref) {
		if owner := graph.objects[id]; owner != nil && owner.UID == ref.UID {
			return graph.fateOf(owner)
		}
		// The graph lacks the owner, but the component deletes an object with its name, or has already done so.
		if graph.isDeleted(id) {
			return follows
		}
	}

	if graph.hasListed(kindOf(ref), child.Namespace) {
		// The list of the owner's kind lacks it, or has another object with its name.
		return garbage
	}

	// This check has not read the owner, but an earlier one may have.
	if _, known := graph.following.Load(ref.UID); known {
		return follows
	}
	return stays
}

// hasListed reports whether the graph has all objects of a kind in a namespace.
func (graph *ownerGraph) hasListed(kind schema.GroupKind, namespace string) bool {
	return graph.listed.HasAny(scope{kind, namespace}, scope{kind, ""})
}

// unreadOwners returns the possible owners of the objects of others, as far as no list covers them.
func (graph *ownerGraph) unreadOwners() sets.Set[object.ID] {
	unread := sets.New[object.ID]()
	for _, child := range graph.objects {
		for _, ref := range child.OwnerReferences {
			if !child.own && !graph.hasListed(kindOf(ref), child.Namespace) {
				unread.Insert(possibleOwners(child, ref)...)
			}
		}
	}
	return unread
}

// possibleOwners returns the IDs that an owner reference can mean. It has no namespace, so the owner is in that of
// the child, or is cluster-scoped.
func possibleOwners(child *occupant, ref metav1.OwnerReference) []object.ID {
	kind := kindOf(ref)
	return []object.ID{
		{Group: kind.Group, Kind: kind.Kind, Namespace: child.Namespace, Name: ref.Name},
		{Group: kind.Group, Kind: kind.Kind, Name: ref.Name},
	}
}

// fateOfSources returns the fate of an object that an operator has created for another one, such as the HelmChart
// for a HelmRelease. Its name can fit several such sources. The first one that exists or is deleted counts.
func (graph *ownerGraph) fateOfSources(candidates []object.ID) fate {
	for _, id := range candidates {
		if source := graph.objects[id]; source != nil {
			return graph.fateOf(source)
		}
		if graph.isDeleted(id) {
			return follows
		}
	}
	return stays
}

func kindOf(ref metav1.OwnerReference) schema.GroupKind {
	return schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind()
}
