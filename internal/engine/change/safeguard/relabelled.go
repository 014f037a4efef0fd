package safeguard

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Relabelled returns warnings about objects that leave the component, but do not have the label
// of their owner. The provider does not delete them. live are the objects that have the label.
func Relabelled(
	ctx context.Context,
	s *session.Access,
	owner component.Owner,
	name string,
	removals leave.Fates,
	live observe.LiveObjects,
) (warnings []fault.Warning, _ error) {
	// Read by name what should be deleted, but was not found by its label. It is either gone or relabelled.
	readUnlisted := func(ctx context.Context, removal *leave.Fate) (*unstructured.Unstructured, error) {
		if !mayBeRelabelled(removal, live) {
			return nil, nil
		}
		return observe.GetItem(ctx, s, &removal.Item)
	}
	found, err := parallel.Map(ctx, s.Options.Workers, removals, readUnlisted)
	if err != nil {
		return nil, err
	}

	var relabelled, restored []string
	for i, obj := range found {
		if obj == nil {
			continue // It is gone, or did not have to be read.
		}
		switch has := s.OwnerLabels().OwnerOf(obj); {
		case has.Hash == owner.Hash:
			// It has the label after all, so there is nothing to warn about.
		case isInOtherCluster(has, owner):
			// A backup tool has restored it from another cluster, for example.
			restored = append(restored, " "+removals[i].Item.ID.String())
		default:
			relabelled = append(relabelled, fmt.Sprintf(" %s   %s", removals[i].Item.ID, has.Describe()))
		}
	}

	if len(relabelled) > 0 {
		slices.Sort(relabelled)
		warnings = append(warnings, fault.Warning{
			Title: fmt.Sprintf("%s to component %s",
				phrase.Counted(len(relabelled), "object no longer belongs", "objects no longer belong"), name),
			Lines: append(relabelled,
				" These objects have lost the component's ownership label. The provider does not delete them, and no "+
					"longer manages them."),
		})
	}

	if count := len(restored); count > 0 {
		slices.Sort(restored)
		warnings = append(warnings, fault.Warning{
			Title: fmt.Sprintf("%s of component %s %s from another cluster",
				phrase.Counted(count, "object", "objects"), name, phrase.Plural(count, "comes", "come")),
			Lines: append(restored,
				" These objects leave the component, but have the ownership label of another cluster, as after a restore. "+
					"So they stay, and their pods keep running. Delete them yourself if you no longer need them."),
		})
	}
	return warnings, nil
}

// mayBeRelabelled reports whether an object should be deleted, but is not among those with the owner's label. An
// orphan stays anyway, and a purged object or an expired Job is expected to be gone.
func mayBeRelabelled(removal *leave.Fate, live observe.LiveObjects) bool {
	return !removal.Stays() && !removal.Item.MayBeAbsent() && live[removal.Item.ID] == nil
}

// isInOtherCluster reports whether the ownership labels of an object name the same component with another
// cluster ID.
func isInOtherCluster(has component.LiveOwner, owner component.Owner) bool {
	clusterID, _, _, _ := has.ParseID()
	_, namespace, name, _ := component.LiveOwner{ID: owner.ID}.ParseID()
	return has.Hash != owner.Hash && has.Hash == component.NewOwner(clusterID, namespace, name).Hash
}
