package safeguard

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// keptRoot is a Namespace or a CRD that stays, while the run deletes objects that its occupants may depend on.
type keptRoot struct {
	id       object.ID
	protects protection
	// supports are those deleted objects, such as a quota or an operator.
	supports []record.Item
}

// protection says for which occupants of a kept root the safeguard refuses a run. The other instances get a warning.
type protection int

const (
	// protectsNothing is for a CRD that belongs to somebody else, who may have the operator, too.
	protectsNothing protection = iota
	// protectsOwnFinalizers is for a CRD that stays on request. That is consent for the instances of others. But an
	// instance that the component itself leaves with a finalizer could never be deleted.
	protectsOwnFinalizers
	// protectsAll is for a root that stays although nobody has asked for that.
	protectsAll
)

var networkPolicyKind = schema.GroupKind{Group: "networking.k8s.io", Kind: "NetworkPolicy"}

// isWorkload reports whether an object can be an operator. The group apps has Deployments, StatefulSets and
// DaemonSets, but no Jobs.
func isWorkload(id object.ID) bool { return id.Group == object.StatefulSetKind.Group }

// keptRoots returns the roots among the removals and changes of a run. It sends no request.
func (g Safeguard) keptRoots(removals leave.Fates, changes []*decide.Change) (roots []keptRoot) {
	var deleted []record.Item
	var staying leave.Fates
	for _, removal := range removals {
		switch {
		case !g.StaysInCluster(removal):
			deleted = append(deleted, removal.Item)
		case removal.Stays() && !removal.Item.IsPatch:
			// With a patch, the component has only changed some fields of somebody else's object.
			staying = append(staying, removal)
		}
	}

	for _, kept := range staying {
		root := keptRoot{id: kept.Item.ID, protects: g.protectionOf(kept)}
		switch kind := root.id.GroupKind(); {
		case kind == crd.Kind:
			root.supports = itemsWhere(deleted, servesInstancesOf(kept.Item))
		case kind == object.NamespaceKind && root.protects == protectsAll:
			root.supports = itemsWhere(deleted, servesObjectsIn(kept.Item))
		}
		roots = append(roots, root)
	}

	// A CRD that stays in the manifests only counts if no workload does, because any of them may be the operator.
	if !slices.ContainsFunc(changes, func(c *decide.Change) bool { return isWorkload(c.ID) }) {
		workloads := g.deletedWorkloads(removals)
		for _, change := range changes {
			root := keptRoot{id: change.ID, protects: protectsOwnFinalizers, supports: workloads}
			if change.IsOwnedByOthers() {
				root.protects = protectsNothing
			}
			if root.id.GroupKind() == crd.Kind {
				roots = append(roots, root)
			}
		}
	}
	return slices.DeleteFunc(roots, func(root keptRoot) bool { return len(root.supports) == 0 })
}

// protectionOf returns whom a root protects that leaves the component, and stays in the cluster.
func (g Safeguard) protectionOf(kept *leave.Fate) protection {
	switch {
	case kept.Item.OwnedByOthers, kept.Reason == leave.Moved, kept.Reason == leave.Shared, g.movesAway(kept.Item.ID):
		return protectsNothing
	case kept.StaysByItself():
		return protectsAll
	}
	return protectsOwnFinalizers
}

// crdsLeftEarlier returns the CRDs that earlier runs of the component have left, if this run deletes a workload. That
// takes one request. Without an answer, it returns none.
func (g Safeguard) crdsLeftEarlier(ctx context.Context, removals leave.Fates, changes []*decide.Change) (roots []keptRoot) {
	workloads := g.deletedWorkloads(removals)
	if len(workloads) == 0 {
		return nil
	}

	ctx, done := g.acquire(ctx)
	defer done()
	labels := g.access.OwnerLabels()
	selector := labels.LeftSelector(g.owner)
	if slices.ContainsFunc(g.borrowed, func(b record.Borrowed) bool { return b.ID.GroupKind() == crd.Kind }) {
		selector = "!" + labels.Owner() // A CRD lacks the label while the component has instances of it.
	}
	left, _ := g.access.ProviderCluster().ListMetadata(ctx, cluster.BuiltinType(crd.Kind), "", selector)

	for _, live := range left {
		id := object.ID{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: live.Name}
		returns := slices.ContainsFunc(changes, func(c *decide.Change) bool { return c.ID == id })
		isBorrowed := slices.ContainsFunc(g.borrowed, func(b record.Borrowed) bool { return b.ID == id })
		if returns || !isBorrowed && !labels.IsLeftBy(&live, g.owner) || labels.OwnerOf(&live).Hash != "" || g.movesAway(id) {
			continue
		}

		root := keptRoot{id: id, protects: protectsAll, supports: workloads}
		if component.DeletePolicyOf(live.Annotations, labels.Prefix).Orphans(false) {
			root.protects = protectsOwnFinalizers
		}
		roots = append(roots, root)
	}
	return roots
}

func (g Safeguard) deletedWorkloads(removals leave.Fates) []record.Item {
	return removals.Where(func(r *leave.Fate) bool { return isWorkload(r.Item.ID) && !g.StaysInCluster(r) }).Items()
}

// servesInstancesOf returns a test for what the instances of a CRD may depend on: any workload, and the Service of its
// conversion webhook.
func servesInstancesOf(definition record.Item) func(record.Item) bool {
	content, _ := object.DecodeCanonical(definition.Planned) // An object that was never applied has no text.
	service := jsonvalue.At(content, "spec", "conversion", "webhook", "clientConfig", "service")
	converter := object.ID{Kind: "Service"}
	converter.Namespace, _ = jsonvalue.At(service, "namespace").(string)
	converter.Name, _ = jsonvalue.At(service, "name").(string)

	return func(item record.Item) bool { return isWorkload(item.ID) || item.ID == converter }
}

// servesObjectsIn returns a test for what the objects in a Namespace may depend on. An adopted Namespace may have been
// shared all along, so there only the rules for all pods count.
func servesObjectsIn(namespace record.Item) func(record.Item) bool {
	return func(item record.Item) bool {
		return item.ID.Namespace == namespace.ID.Name && (!namespace.Adopted || appliesToAllPods(item))
	}
}

func appliesToAllPods(item record.Item) bool {
	switch item.ID.GroupKind() {
	case schema.GroupKind{Kind: "ResourceQuota"}, schema.GroupKind{Kind: "LimitRange"}:
		return true
	case networkPolicyKind:
		content, _ := object.DecodeCanonical(item.Planned)
		labels, _ := jsonvalue.At(content, "spec", "podSelector", "matchLabels").(map[string]any)
		expressions, _ := jsonvalue.At(content, "spec", "podSelector", "matchExpressions").([]any)
		return len(labels) == 0 && len(expressions) == 0
	}
	return false
}

func itemsWhere(items []record.Item, holds func(record.Item) bool) (chosen []record.Item) {
	for _, item := range items {
		if holds(item) {
			chosen = append(chosen, item)
		}
	}
	return chosen
}
