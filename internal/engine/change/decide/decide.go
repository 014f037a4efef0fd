package decide

import (
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Action is what happens to one object of a component.
type Action string

// The actions.
const (
	// Keep writes nothing.
	Keep Action = "keep"
	// Create creates an object that does not exist, and never overwrites one.
	Create Action = "create"
	// Adopt takes over an object that exists and has no owner, or whose owner may be replaced.
	Adopt Action = "adopt"
	// Update changes an object of ours.
	Update Action = "update"
	// Recreate deletes an object of ours or a leftover hook, waits until it is gone, and creates it again.
	Recreate Action = "recreate"
	// Await writes nothing, and waits until an object of somebody else is ready.
	Await Action = "await"
	// Patch sets some fields of an object of somebody else, as soon as that exists.
	Patch Action = "patch"
	// Refuse stops the whole component before anything is applied.
	Refuse Action = "refuse"
)

// Situation is everything that the decision about one object depends on.
type Situation struct {
	Ownership component.Ownership
	Policies  component.Policies
	// Digest stands for the manifest, and with the reconcile policy on-object-or-component-change
	// also for the component. LiveDigest is the digest on the live object.
	Digest, LiveDigest string
	// Recorded is the inventory entry, or nil if there is none.
	Recorded *record.Item
	// Drifted says that the live object differs from what was last applied.
	Drifted bool
	// Respelled is [Change.Respelled].
	Respelled bool
	// Failed says that the live object has failed, FailedJob that it is also a Job.
	Failed, FailedJob bool
	// DisownedForSuccessor says that a replaced component has left the object to its successor.
	DisownedForSuccessor bool
	// Rerun says that a Helm hook writes the object, whatever the inventory says about it.
	Rerun bool
	// Leftover is [Change.Leftover].
	Leftover bool
	// UnlessExists is [component.Want.UnlessExists].
	UnlessExists bool
	// Terminating says that the live object is being deleted.
	Terminating bool
	Now         time.Time
}

// On decides what happens to an object. This is the only place where the policies of an object
// meet its state in the cluster.
func On(s Situation) Action {
	switch {
	case s.Policies.Reconcile == component.ReconcileNever:
		return Await
	case s.Policies.Update == component.UpdatePatch:
		return onPatch(s)
	case Completed(s):
		return Keep
	case s.DisownedForSuccessor && s.Ownership == component.Unowned:
		return Adopt
	}
	switch s.Ownership {
	case component.Absent:
		return Create
	case component.Unowned, component.Foreign:
		if s.Policies.Reconcile == component.ReconcileIfAbsent {
			return Await
		}
	}
	switch s.Ownership {
	case component.Unowned:
		if replacesLeftover(s) {
			return Recreate
		}
		return adoptUnless(s.Policies.Adoption == component.AdoptNever)
	case component.Foreign:
		return adoptUnless(s.Policies.Adoption != component.AdoptAlways)
	}
	if s.UnlessExists && !s.Terminating || !needsWrite(s) {
		return Keep
	}
	if s.Policies.Update == component.UpdateRecreate {
		return Recreate
	}
	return Update
}

// onPatch decides about an object that the component only patches. Such an object has no digest.
func onPatch(s Situation) Action {
	if s.Ownership == component.Absent || s.Recorded == nil || s.Recorded.Digest != s.Digest || s.Drifted || reapplyIntervalPassed(s) {
		return Patch
	}
	return Keep
}

// replacesLeftover reports whether a due hook deletes the unowned object in its place. No other adoption deletes.
func replacesLeftover(s Situation) bool {
	return s.Leftover && s.Rerun && updatesByRecreating(s) && s.Policies.Adoption != component.AdoptNever
}

// adoptUnless returns Refuse if the adoption is refused, else Adopt.
func adoptUnless(refused bool) Action {
	if refused {
		return Refuse
	}
	return Adopt
}

// Completed reports whether an object is done and must not be applied again: it was purged, or it
// is a finished Job that has expired or is being deleted. A new digest makes it due again, except with the
// reconcile policies once and if-absent.
func Completed(s Situation) bool {
	goes := s.Ownership == component.Absent || s.Ownership == component.Ours && s.Terminating
	if s.Rerun || s.Respelled || s.Recorded == nil || !goes || !s.Recorded.MayBeAbsent() {
		return false
	}
	return s.Recorded.Digest == s.Digest || s.Policies.Reconcile.WritesOnce() && s.Recorded.Digest == record.CreateOnceDigest
}

// needsWrite reports whether an existing object of ours has to be written.
func needsWrite(s Situation) bool {
	if s.Terminating {
		// The apply waits for the deletion, and recreates the object.
		return true
	}
	if s.Rerun {
		return s.LiveDigest != s.Digest || s.Failed || s.Drifted
	}
	recorded := ""
	if s.Recorded != nil {
		recorded = s.Recorded.Digest
	}
	if s.Policies.Reconcile.WritesOnce() {
		return s.Recorded != nil && recorded != record.CreateOnceDigest && (s.LiveDigest != s.Digest || s.Failed || !updatesByRecreating(s))
	}
	if s.LiveDigest != s.Digest || recorded == record.CreateOnceDigest || s.FailedJob && updatesByRecreating(s) || reapplyIntervalPassed(s) {
		return true
	}
	if recorded != s.Digest {
		// A run was killed between writing the object and recording it, or the record is lost.
		// Applying the object again does no harm, unless that means that a Job runs again.
		return !updatesByRecreating(s)
	}
	return s.Drifted
}

// updatesByRecreating reports whether an update deletes and creates the object.
func updatesByRecreating(s Situation) bool { return s.Policies.Update == component.UpdateRecreate }

// reapplyIntervalPassed reports whether the object was applied longer ago than its reapply interval. The plan
// does not show that, so objects that would have to be recreated are never outdated.
func reapplyIntervalPassed(s Situation) bool {
	interval := s.Policies.ReapplyInterval
	return interval > 0 && !updatesByRecreating(s) && s.Recorded != nil && !s.Recorded.LastApplied.IsZero() && s.Now.Sub(s.Recorded.LastApplied) > interval
}
