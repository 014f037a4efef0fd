package prune

import (
	"context"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// needs are the PVCs, Secrets, ConfigMaps and ServiceAccounts that the pods of workloads use.
type needs struct {
	named []object.ID
	// templates stand for the PVCs of any number of replicas, because an autoscaler may add some at any time.
	templates loss.Mounts
}

// needsOf returns what the pods of an object use. A Job needs nothing, because it ends.
func needsOf(id object.ID, content map[string]any) needs {
	if id.GroupKind() == object.JobKind {
		return needs{}
	}

	// The manifest may lack its namespace.
	workload := &unstructured.Unstructured{Object: map[string]any{"spec": content["spec"]}}
	workload.SetGroupVersionKind(id.GroupKind().WithVersion("v1"))
	workload.SetNamespace(id.Namespace)
	return needs{
		named:     object.NeededByPods(workload),
		templates: slices.DeleteFunc(loss.MountsOf(id, content), func(m loss.Mount) bool { return !m.IsTemplate() }),
	}
}

// needsOfItem is [needsOf] for an object as it was last applied.
func needsOfItem(item record.Item) needs {
	if item.MayBeAbsent() || !strings.Contains(item.Planned, `"containers"`) {
		return needs{} // Decoding all objects would be slow.
	}
	content, _ := object.DecodeCanonical(item.Planned) // The refresh reports an unreadable text.
	return needsOf(item.ID, content)
}

func (n *needs) add(more needs) {
	n.named = append(n.named, more.named...)
	n.templates = append(n.templates, more.templates...)
}

// scopes returns the kinds and namespaces in which the needed objects are.
func (n needs) scopes() (all []scope) {
	ids := slices.Clone(n.named)
	for _, template := range n.templates {
		ids = append(ids, template.PVC)
	}
	for _, id := range ids {
		if where := (scope{cluster.BuiltinType(id.GroupKind()), id.Namespace}); !slices.Contains(all, where) {
			all = append(all, where)
		}
	}
	return all
}

// needIndex finds an object among the needs of many workloads.
type needIndex struct {
	named     map[object.ID]bool
	templates loss.Mounts
}

func (n needs) index() needIndex {
	index := needIndex{named: map[object.ID]bool{}, templates: n.templates}
	for _, id := range n.named {
		index.named[id] = true
	}
	return index
}

func (n needIndex) has(id object.ID) bool {
	return n.named[id] || id.GroupKind() == object.PVCKind && n.templates.Cover(id)
}

// Users tells what is still in use after a removal. It is safe for concurrent use.
type Users struct {
	inventory []record.Item
	recorded  map[object.ID]bool
	fates     map[object.ID]leave.Fate

	mu sync.Mutex
	// own are the needs of the component's remaining workloads, and all also those of others, by namespace.
	own, all map[string]needIndex
}

// NewUsers takes the objects of a component, and the fates of all those that leave it.
func NewUsers(inventory []record.Item, removals leave.Fates) *Users {
	u := &Users{
		inventory: slices.Clone(inventory),
		recorded:  map[object.ID]bool{},
		fates:     map[object.ID]leave.Fate{},
		own:       map[string]needIndex{},
		all:       map[string]needIndex{},
	}
	for _, item := range inventory {
		u.recorded[item.ID] = true
	}
	for _, removal := range removals {
		u.fates[removal.Item.ID] = *removal
	}
	return u
}

// isUsedByComponent reports whether an object that stays in the component needs another one. It sends no request.
func (r *Remover) isUsedByComponent(b record.Borrowed) bool {
	u := r.Users
	if u == nil {
		return false
	}

	switch b.ID.GroupKind() {
	case object.NamespaceKind:
		// The record has the generated passwords.
		_, home, _, _ := component.LiveOwner{ID: r.Owner.ID}.ParseID()
		hasRecord := r.Occasion == InUpdate && home == b.ID.Name
		return hasRecord || u.keepsAny(func(id object.ID) bool { return id.Namespace == b.ID.Name })
	case object.CRDKind:
		_, group, _ := strings.Cut(b.ID.Name, ".")
		return u.keepsAny(func(id object.ID) bool { return id.Group == group && (id.Kind == b.Defines || b.Defines == "") })
	}
	if !object.PodsMayNeed(b.ID) {
		return false
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	needed, known := u.own[b.ID.Namespace]
	if !known {
		needed = r.needsOfRemaining(b.ID.Namespace).index()
		u.own[b.ID.Namespace] = needed
	}
	if b.Template {
		// A workload that names the first PVC does not use those of the other replicas.
		return needed.templates.Cover(b.ID)
	}
	return needed.has(b.ID)
}

// isInUse is like [Remover.isUsedByComponent] for a single object. It also knows the Deployments and StatefulSets of
// others, which it lists once for each namespace.
func (r *Remover) isInUse(ctx context.Context, b record.Borrowed) (bool, error) {
	u := r.Users
	id := b.ID
	if u == nil || !object.PodsMayNeed(id) {
		return r.isUsedByComponent(b), nil
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	if known, found := u.all[id.Namespace]; found {
		return known.has(id), nil
	}

	remaining := r.needsOfRemaining(id.Namespace)
	for _, kind := range []schema.GroupKind{{Group: "apps", Kind: "Deployment"}, object.StatefulSetKind} {
		workloads, err := r.Access.Cluster.List(ctx, cluster.BuiltinType(kind), id.Namespace, "")
		if endsDeletion(ctx, err) {
			return false, r.Access.ConnectionError(err)
		}
		for _, live := range workloads {
			// A workload that has got another owner is not deleted, whatever its fate says.
			isOurs := r.Access.OwnerLabels().OwnerOf(&live).Hash == r.Owner.Hash
			if live.GetDeletionTimestamp() == nil && (!isOurs || !r.deletes(object.IDOf(&live))) {
				remaining.add(needsOf(object.IDOf(&live), live.Object))
			}
		}
	}

	u.all[id.Namespace] = remaining.index()
	return u.all[id.Namespace].has(id), nil
}

// keeps reports whether an object belongs to the component after the removal.
func (u *Users) keeps(id object.ID) bool {
	_, leaves := u.fates[id]
	return u.recorded[id] && !leaves
}

// keepsAny reports whether a condition holds for an existing object that belongs to the component after the removal.
func (u *Users) keepsAny(holds func(object.ID) bool) bool {
	return slices.ContainsFunc(u.inventory, func(item record.Item) bool {
		return holds(item.ID) && u.keeps(item.ID) && !item.MayBeAbsent()
	})
}

// needsOfRemaining returns what those workloads of the component need that are not deleted.
func (r *Remover) needsOfRemaining(namespace string) (remaining needs) {
	for _, item := range r.Users.inventory {
		if item.ID.Namespace == namespace && !r.deletes(item.ID) {
			remaining.add(needsOfItem(item))
		}
	}
	return remaining
}

// deletes reports whether the removal deletes an object, in this stage or any other.
func (r *Remover) deletes(id object.ID) bool {
	fate, leaves := r.Users.fates[id]
	return leaves && !r.Guard.StaysInCluster(&fate)
}
