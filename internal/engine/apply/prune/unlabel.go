package prune

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Unlabeller removes the label [component.OwnerLabels.LeftBy] from what an apply uses again. Otherwise, a user who cleans
// up by that label would delete data in use. It never fails an apply, and is safe for concurrent use.
type Unlabeller struct {
	mu sync.Mutex
	// refused has the command that removes the label, for each object that still has it.
	refused map[object.ID]string
	// roots are the Namespaces and CRDs that the apply has looked for.
	roots map[object.ID]bool
}

// BeforeWrites removes the label from the PVCs and Secrets that workloads are about to use. Nothing adopts the PVC of a
// StatefulSet, or one that a value such as existingClaim names. The same holds for the Namespaces and CRDs of new
// objects. rec has the component's objects. It returns the objects that had the label.
func (u *Unlabeller) BeforeWrites(
	ctx context.Context, s *session.Access, rec *record.Record, changes []*decide.Change,
) (borrowed []record.Borrowed) {
	if ctx.Err() != nil {
		return nil // After Ctrl-C, nothing is written.
	}

	var used needs
	for _, change := range changes {
		if !change.NeedsNoWrite() {
			used.add(needsOf(change.ID, change.Object.Object))
		}
	}
	used.named = slices.DeleteFunc(used.named, func(id object.ID) bool {
		if id.GroupKind() != object.SecretKind {
			return id.GroupKind() != object.PVCKind
		}
		// Most workloads only read the component's Secrets, which lose the label when they are written.
		item := rec.Find(id)
		return item != nil && !item.OwnedByOthers
	})

	inUse := used.index()
	for _, where := range used.scopes() {
		// Without permission to list, nothing shows that there is a label.
		labelled, _ := s.Cluster.ListMetadata(ctx, where.served, where.namespace, s.OwnerLabels().LeftBy())
		for _, live := range labelled {
			if id := where.idOf(live); inUse.has(id) {
				u.unlabel(ctx, s, where.served, id, &live)
				borrowed = append(borrowed, record.Borrowed{ID: id, Released: true})
			}
		}
	}
	return append(borrowed, u.unlabelRoots(ctx, s, component.OwnerWithID(rec.OwnerID), u.newRoots(rec, changes))...)
}

// newRoots returns the Namespaces and CRDs outside the component that get new objects, each once in an apply.
func (u *Unlabeller) newRoots(rec *record.Record, changes []*decide.Change) (roots []record.Borrowed) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.roots == nil {
		u.roots = map[object.ID]bool{}
	}

	add := func(kind schema.GroupKind, name, defines string) {
		id := object.ID{Group: kind.Group, Kind: kind.Kind, Name: name}
		if !u.roots[id] && rec.Find(id) == nil {
			roots = append(roots, record.Borrowed{ID: id, Released: true, Defines: defines})
		}
		u.roots[id] = true
	}
	for _, change := range changes {
		if change.Recorded != nil || change.NeedsNoWrite() || change.IsOwnedByOthers() {
			continue
		}
		// Only a namespace with a manifest ever gets the label.
		if name := change.ID.Namespace; name != "" && !slices.Contains(rec.Namespaces, name) {
			add(object.NamespaceKind, name, "")
		}
		if loss.IsCustom(change.ID.GroupKind()) {
			add(object.CRDKind, change.Type.Resource.GroupResource().String(), change.ID.Kind)
		}
	}
	return roots
}

// unlabelRoots returns those of some Namespaces and CRDs that had the label.
func (u *Unlabeller) unlabelRoots(
	ctx context.Context, s *session.Access, owner component.Owner, roots []record.Borrowed,
) (borrowed []record.Borrowed) {
	selectors := map[schema.GroupKind]string{
		object.NamespaceKind: s.OwnerLabels().LeftBy(),
		// The CRD of another component keeps the label. That is how its safeguard keeps the operator for our instances.
		object.CRDKind: s.OwnerLabels().LeftSelector(owner),
	}
	for kind, selector := range selectors {
		if !slices.ContainsFunc(roots, func(b record.Borrowed) bool { return b.ID.GroupKind() == kind }) {
			continue
		}

		where := scope{served: cluster.BuiltinType(kind)}
		labelled, _ := s.Cluster.ListMetadata(ctx, where.served, "", selector)
		for _, live := range labelled {
			if i := slices.IndexFunc(roots, func(b record.Borrowed) bool { return b.ID == where.idOf(live) }); i >= 0 {
				u.unlabel(ctx, s, where.served, roots[i].ID, &live)
				borrowed = append(borrowed, roots[i])
			}
		}
	}
	return borrowed
}

// AfterWrite removes the label from a written object of the component, and returns the live object. Only some update
// policies, such as ssa-merge, leave the label in place.
func (u *Unlabeller) AfterWrite(
	ctx context.Context, s *session.Access, change *decide.Change, written *unstructured.Unstructured,
) *unstructured.Unstructured {
	if written == nil || change.NeedsNoWrite() || change.IsOwnedByOthers() || written.GetLabels()[s.OwnerLabels().LeftBy()] == "" {
		return written
	}
	if patched := u.unlabel(ctx, s, change.Type, change.ID, written); patched != nil {
		return patched
	}
	return written
}

// unlabel returns the patched object, or nil.
func (u *Unlabeller) unlabel(
	ctx context.Context, s *session.Access, served object.Type, id object.ID, live metav1.Object,
) *unstructured.Unstructured {
	key := s.OwnerLabels().LeftBy()
	retries := cluster.RetryPolicy{cluster.Unreachable: s.Outage}
	patched, err := cluster.Repeat(ctx, retries, func() (*unstructured.Unstructured, error) {
		return mergeMetadata(ctx, s, served, live, map[string]any{"labels": map[string]any{key: nil}})
	})

	u.mu.Lock()
	defer u.mu.Unlock()
	if err == nil || cluster.IsGone(err) {
		delete(u.refused, id)
		return patched
	}
	if u.refused == nil {
		u.refused = map[object.ID]string{}
	}
	u.refused[id] = fault.KubectlCommand("label", id, key+"-")
	return nil
}

// Warnings returns a warning about the objects that still have the label, unless there are none.
func (u *Unlabeller) Warnings(id component.Identity) []fault.Warning {
	u.mu.Lock()
	defer u.mu.Unlock()

	if len(u.refused) == 0 {
		return nil
	}
	advice := " The provider could not remove the label. Before anybody deletes objects by that label, run:"
	for _, command := range slices.Sorted(maps.Values(u.refused)) {
		advice += command
	}
	return []fault.Warning{{Title: fmt.Sprintf("Component %s uses objects that are labelled as left", id), Lines: []string{advice}}}
}
