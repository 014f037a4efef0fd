package check

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

// noteGains tells the other components of the run which objects this one gets, so that they do not delete them. It
// omits what stays with another owner: patched objects, CRDs that are shared already, and new objects with the
// reconcile policy if-absent.
func noteGains(tracker *moves.Tracker, here record.Found, wants []*component.Want) {
	for _, want := range wants {
		var item *record.Item
		if here.Record != nil {
			item = here.Record.Find(want.ID)
		}

		shared := item != nil && item.OwnedByOthers
		onlyIfAbsent := item == nil && want.Policies.Reconcile == component.ReconcileIfAbsent
		if want.IsPatch() || shared || onlyIfAbsent {
			continue
		}

		at := moves.ObjectOf(here.Owner, want.ID)
		isNewCRD := item == nil && want.ID.GroupKind() == crd.Kind
		// Only the adoption policy always takes a CRD from another owner. Otherwise, the component would only use it.
		if isNewCRD && want.Policies.Adoption != component.AdoptAlways {
			tracker.Share(at, here.Owner.ID)
		} else {
			tracker.Gain(at, here.Owner.ID)
		}
	}
}

// announceDeletions tells the other components of the run which objects this one deletes. It returns an
// error for each object that another component gets, unless the order of both is known.
func announceDeletions(
	tracker *moves.Tracker, owner component.Owner, removals leave.Fates, applying bool, prefix string,
) []error {
	var problems []error
	for _, removal := range removals {
		if removal.Stays() {
			continue // The object stays in the cluster.
		}

		at := moves.ObjectOf(owner, removal.Item.ID)
		by := moves.Loss{Owner: owner.ID}
		getter := tracker.Lose(at, by)
		// Only a plan refuses the move. An apply still notes the deletion for the others.
		if getter != "" && !applying {
			problems = append(problems, moveError(removal.Item.ID, by, getter, prefix))
		}
	}
	return problems
}

// checkGain returns an error if another component deletes, in the same run, an object that this
// one is to adopt.
func (o *owners) checkGain(change *decide.Change) error {
	by, found := o.Peers.Moves.Loser(moves.ObjectOf(o.Owner, change.ID))
	if !found || o.options.Apply {
		return nil // Nobody deletes the object, or this is the apply. Only a plan refuses a move.
	}

	// Only the deletion by another component that owns the live object puts it at risk.
	atRisk := by.Owner != o.Owner.ID && by.Owner == o.Access.OwnerLabels().OwnerOf(change.Live).ID
	if !atRisk {
		return nil
	}
	return moveError(change.ID, by, o.Owner.ID, o.Access.Options.AnnotationPrefix)
}

// checkCreate notes that the plan creates an object.
//
// It returns an error if another component creates the same object in the same run. The object does not exist yet, so
// no other check would find that before the second apply fails. It is no error if the object can be shared, or if the
// adoption policy always takes it from the other component.
func (o *owners) checkCreate(change *decide.Change) error {
	if o.options.Apply {
		return nil
	}

	at := moves.ObjectOf(o.Owner, change.ID)
	takesFromOthers := change.Policies.Adoption == component.AdoptAlways
	if takesFromOthers && o.Peers.Moves.OtherMayCreate(at, o.Owner.ID) {
		change.AtPlan.Takeover.CreateOrAdopt = true // The other component may create it first.
	}

	// The second component shares a CRD with the first. With if-absent, it leaves any object to the first.
	canBeShared := change.ID.GroupKind() == crd.Kind || change.Policies.Reconcile == component.ReconcileIfAbsent
	// With the annotation purge-order, the apply deletes the object once it has done its work, which frees the name.
	isPurged := change.Policies.PurgeOrder != nil
	if canBeShared || isPurged || takesFromOthers {
		return nil
	}

	first := o.Peers.Moves.Create(at, o.Owner.ID)
	if first == o.Owner.ID {
		return nil
	}

	return &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  "Two components contain the same object",
		Err:    fmt.Errorf("component %s creates it in the same run", moves.ComponentOf(first)),
		Advice: "Remove the object from one of the two components. To share it, give it the annotation " +
			o.Access.Options.AnnotationPrefix + "/reconcile-policy: if-absent in both.",
	}
}

// moveError returns the error of an object that moves between two components without an order. It
// says how to move the object.
func moveError(id object.ID, by moves.Loss, getter, prefix string) error {
	from := moves.ComponentOf(by.Owner)
	to := moves.ComponentOf(getter)
	problem := &fault.ObjectError{
		ID:    id,
		Title: "Moved object would be deleted",
		Err:   fmt.Errorf("it moves from component %s to component %s, and nothing ensures that component %s is applied first", from, to, to),
	}

	if by.Destroyed {
		problem.Advice = fmt.Sprintf("This run destroys component %s. To keep the object, first apply delete_policy = \"Orphan\" to that "+
			"component, and then destroy it.", from)
		return problem
	}

	problem.Advice = fmt.Sprintf("In the resource of component %s, add the resource of component %s to depends_on. "+
		"In component %[2]s, annotate each object with %[3]s/adoption-policy: always, or set adoption_policy = \"Always\" for one apply only. "+
		"If depends_on causes a cycle, move the object in two runs: first annotate it with %[3]s/delete-policy: orphan, then move it.",
		from, to, prefix)
	return problem
}
