package check

import (
	"context"
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// refuseRunningResources fails a create or an update that would leave a custom resource running only because it owns PVCs.
func (f *findings) refuseRunningResources(ctx context.Context) error {
	owner := f.request.Preview.Baseline.Owner
	occasion := leave.Prune
	fates := f.changeSet.Removals
	if former := f.request.Options.Replaces; former != nil {
		// After a rename, no record of this component has the objects of the former one.
		owner = component.OwnerWithID(former.Owner)
		fates = leave.NotInherited(*former, f.wants)
	}
	if f.request.Replaced || f.request.Options.Replaces != nil {
		occasion = leave.Replace
	}

	tracker := f.checker.Peers.Moves
	withoutSuccessor := fates.Where(func(fate *leave.Fate) bool {
		return fate.KeepsRunning() && tracker.Gainer(moves.ObjectOf(owner, fate.Item.ID), owner.ID) == ""
	})
	return RefuseRunningResources(ctx, f.checker.Access, owner, withoutSuccessor, occasion)
}

// RefuseRunningResources returns an error for each custom resource that would stay only because it owns PVCs. Unlike
// storage, it needs an operator, Secrets and more, which the same run may delete. So the user has to decide.
//
// It reads each of them, and follows a policy that it finds there. Terraform does not refresh a removed block, so the
// state can lack the annotation that the error advises.
func RefuseRunningResources(
	ctx context.Context, s *session.Access, owner component.Owner, fates leave.Fates, occasion leave.Occasion,
) error {
	if s.Cluster == nil {
		return nil // The apply checks again.
	}
	ctx, cancel := context.WithTimeout(ctx, s.ReadTimeout)
	defer cancel()

	var problems []error
	for _, fate := range fates.Where((*leave.Fate).KeepsRunning) {
		item := fate.Item
		live, err := observe.GetItem(ctx, s, &item)
		if err == nil {
			if object.IsGoneOrTerminating(live) || isOfAnother(s.OwnerLabels().OwnerOf(live), owner) {
				continue
			}
			observe.ReadOwnership(s, &item, live, false)
		}

		if present := leave.ByPolicy(item, occasion != leave.Prune); present.Stays() {
			fate.Item = item
			fate.Keep(present.Reason, "")
			continue
		}
		problems = append(problems, runningResourceError(item, occasion, s.Options.AnnotationPrefix))
	}
	return errors.Join(problems...)
}

func isOfAnother(live component.LiveOwner, owner component.Owner) bool {
	return live.Hash != "" && live.Hash != owner.Hash
}

func runningResourceError(item record.Item, occasion leave.Occasion, prefix string) error {
	cause := "it is no longer in the manifests"
	undo := "If that is a mistake, restore the manifest. "
	withoutKubectl := "\nWithout kubectl, first apply its manifest with that annotation, set to delete or orphan."

	// A replacement deletes no data whatever the policy, so it comes first.
	switch {
	case occasion == leave.Replace:
		cause = "the component that replaces this one does not contain it"
		undo = "If that is a mistake, give it its former name in the manifests, as with target_name. "
		withoutKubectl = ""
	case item.AsksForDeletion(), occasion != leave.Prune && !item.Adopted:
		cause = "the plan has not named its data"
		undo = "To review that data, run terraform apply -refresh-only, and plan again. "
		withoutKubectl = ""
	case occasion != leave.Prune:
		cause = "it existed before the component"
		undo = ""
	}

	return &fault.ObjectError{
		ID:    item.ID,
		Title: "A custom resource with data needs a decision",
		Err:   errors.New("it owns PVCs, and " + cause),
		Advice: "Nothing was changed. " + undo + "To delete it with its data, run this, and then repeat your command:" +
			fault.KubectlCommand("delete", item.ID, "--wait=false") +
			"\nTo keep it running, even if this run deletes objects that it uses, run this instead:" +
			fault.KubectlCommand("annotate", item.ID, "--overwrite "+prefix+"/delete-policy=orphan") + withoutKubectl,
	}
}
