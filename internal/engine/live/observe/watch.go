package observe

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Watched is an object that [Watch] reports.
type Watched struct {
	ID object.ID
	// Version is the API version in which to read the object, without the group.
	Version string
	// LacksOwnerLabel means that the object lacks the owner's label: it belongs to somebody else, or a controller has
	// overwritten it. Such an object gets a watch of its own, by name.
	LacksOwnerLabel bool
}

// Watch reports changes of objects, like [cluster.Watch]. The objects of an owner share one watch for each
// type and namespace, so the events can also be about its other objects. End the watch with [Drain].
func Watch(ctx context.Context, s *session.Access, owner component.Owner, objects []Watched) <-chan cluster.Event {
	var selections []cluster.Selection
	for _, o := range objects {
		selected := cluster.Selection{
			Type:      object.Type{GVK: o.ID.GroupKind().WithVersion(o.Version)},
			Namespace: o.ID.Namespace,
		}
		if o.LacksOwnerLabel {
			selected.Name = o.ID.Name
			selections = append(selections, selected)
			continue
		}

		for _, selector := range s.OwnerLabels().Selectors(owner) {
			selected.Labels = selector
			isSame := func(other cluster.Selection) bool { return sameObjects(selected, other) }
			if !slices.ContainsFunc(selections, isSame) {
				selections = append(selections, selected)
			}
		}
	}
	return cluster.Watch(ctx, s.Cluster, selections)
}

// sameObjects reports whether two selections differ at most in the version of their type.
func sameObjects(a, b cluster.Selection) bool {
	a.Type.GVK.Version = b.Type.GVK.Version
	return a == b
}

// Drain ends a watch and discards its remaining events.
func Drain(cancel context.CancelFunc, events <-chan cluster.Event) {
	cancel()
	go func() {
		for range events { // reading is all that is wanted
		}
	}()
}
