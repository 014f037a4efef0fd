package prune

import (
	"context"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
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

	mu          sync.Mutex
	byNamespace map[string]needIndex
}

// NewUsers takes the objects of a component, and the fates of all those that leave it.
func NewUsers(inventory []record.Item, removals leave.Fates) *Users {
	u := &Users{
		inventory:   slices.Clone(inventory),
		recorded:    map[object.ID]bool{},
		fates:       map[object.ID]leave.Fate{},
		byNamespace: map[string]needIndex{},
	}
	for _, item := range inventory {
		u.recorded[item.ID] = true
	}
	for _, removal := range removals {
		u.fates[removal.Item.ID] = *removal
	}
	return u
}

// isInUse reports whether a workload that outlives the removal needs an object. It knows the component's own workloads,
// and the Deployments and StatefulSets of others, which it lists once for each namespace. A Namespace is in use while
// the component has objects in it.
func (r *Remover) isInUse(ctx context.Context, id object.ID) (bool, error) {
	u := r.Users
	if u != nil && id.GroupKind() == object.NamespaceKind {
		return u.keepsObjectsIn(id.Name), nil
	}
	if u == nil || !object.PodsMayNeed(id) {
		return false, nil
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	if known, found := u.byNamespace[id.Namespace]; found {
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

	u.byNamespace[id.Namespace] = remaining.index()
	return u.byNamespace[id.Namespace].has(id), nil
}

// keepsObjectsIn reports whether the component still has an object in a namespace after the removal.
func (u *Users) keepsObjectsIn(namespace string) bool {
	return slices.ContainsFunc(u.inventory, func(item record.Item) bool {
		_, leaves := u.fates[item.ID]
		return item.ID.Namespace == namespace && !leaves && !item.MayBeAbsent()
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
