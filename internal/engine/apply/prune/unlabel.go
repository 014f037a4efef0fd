package prune

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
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
}

// BeforeWrites removes the label from the PVCs and Secrets that workloads are about to use. Nothing adopts the PVC of a
// StatefulSet, or one that a value such as existingClaim names. rec has the component's objects.
func (u *Unlabeller) BeforeWrites(ctx context.Context, s *session.Access, rec *record.Record, changes []*decide.Change) {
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
			}
		}
	}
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
