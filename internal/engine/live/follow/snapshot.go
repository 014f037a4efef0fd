package follow

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/operators"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Snapshot is a component at one point in time.
type Snapshot struct {
	Record *record.Record
	Report *health.Report
	// Groups contain the objects in the order in which they are applied.
	Groups []Group
	Result Result
	// Cause says why the result is not [Ready]; empty if the objects say that.
	Cause  string
	access *session.Access
}

// HidesLogs reports whether logs are left out, because they cannot be masked.
func (s *Snapshot) HidesLogs() bool { return s.access.HidesLogs() }

// Result says how far a rollout has come.
type Result string

// The results. All but the first two are final.
const (
	// Running means that an apply or a deletion is at work.
	Running Result = "Running"
	// Waiting means that the last apply has succeeded, but some objects are not ready.
	Waiting Result = "Waiting"
	Ready   Result = "Ready"
	Failed  Result = "Failed"
	Deleted Result = "Deleted"
)

// IsFinal reports whether there is nothing left to wait for.
func (r Result) IsFinal() bool { return r != Running && r != Waiting }

// Group is a wave, a series of hooks, or the objects that are awaited or deleted.
type Group struct {
	Title   string
	Objects []Object
}

// Heading returns the title for people. Programs read Title, which never changes.
func (g Group) Heading() string {
	if g.Title == awaitedTitle {
		return "objects managed elsewhere"
	}
	return g.Title
}

// Done counts the objects that need nothing more.
func (g Group) Done() int {
	done := 0
	for _, o := range g.Objects {
		if o.Done {
			done++
		}
	}
	return done
}

// Object is the state of one object in a rollout.
type Object struct {
	health.ObjectReport
	// Done means that it needs nothing more. Scheduled means that the apply has not written it yet.
	Done, Scheduled bool
	Pods            []Pod
}

// Status returns the state of an object, with its message if it is not done.
func (o Object) Status() string {
	if o.Done || o.Message == "" {
		return o.State
	}
	return o.State + ": " + o.Message
}

// Objects returns the objects of all groups.
func (s *Snapshot) Objects() []Object {
	var all []Object
	for _, group := range s.Groups {
		all = append(all, group.Objects...)
	}
	return all
}

// Headline returns the state of the component in one line.
func (s *Snapshot) Headline() string {
	state := s.Report.Status
	// The record's status only says how the last run has ended. The result wins where it knows more.
	switch {
	case s.Result == Waiting:
		state = "Not ready"
	case s.Result == Failed, s.Result == Deleted:
		state = string(s.Result)
	case s.Result == Ready && s.Record.Reason == component.StatusApplied:
		// The apply did not wait for its objects, but they are ready by now.
		state = string(Ready)
	case s.Report.Reason != "" && s.Report.Reason != state:
		// For example, "Processing (RollingBack)".
		state += " (" + s.Report.Reason + ")"
	}
	return fmt.Sprintf("%s, revision %d: %s", s.Report.Component, s.Record.Revision, state)
}

// The titles of the groups that are not waves.
const (
	hooksTitle   = "hooks"
	awaitedTitle = "objects of others"
	deletedTitle = "to delete"
)

// groupsOf sorts the objects of a report by the time at which an apply handles them, and groups them. descendants has
// their pods, and is nil for a snapshot without pods.
func groupsOf(
	rec *record.Record, about *health.Report, ownerLabels component.OwnerLabels, descendants *diagnosis.Descendants,
) []Group {
	objects := make([]Object, len(about.Objects))
	for i, reported := range about.Objects {
		objects[i] = objectOf(rec, reported, ownerLabels, descendants)
	}
	slices.SortStableFunc(objects, func(a, b Object) int { return positionOf(rec, a).compare(positionOf(rec, b)) })

	var groups []Group
	// The record lists the apply-orders of the last apply, so that the waves have the same numbers as in its messages.
	// The inventory would not show a wave whose objects the component only waits for. The loop adds any apply-order
	// that the list lacks.
	waves := rec.Waves
	// orders has the apply-order of each group that is a wave, by the index of that group.
	orders := map[int]int{}
	var last position
	for i, o := range objects {
		at := positionOf(rec, o)
		isWave := at.title == ""
		// Each wave is a group of its own. Hooks that follow each other share one, whatever their order.
		beginsGroup := i == 0 || at.title != last.title || (isWave && at.order != last.order)
		if beginsGroup {
			if isWave {
				waves = waves.With(at.order)
				orders[len(groups)] = at.order
			}
			groups = append(groups, Group{Title: at.title})
		}
		groups[len(groups)-1].Objects = append(groups[len(groups)-1].Objects, o)
		last = at
	}

	// Only now is the number of waves known.
	for at, order := range orders {
		groups[at].Title = fmt.Sprintf("wave %d of %d", waves.Number(order), len(waves))
	}
	return groups
}

// position is the place of an object in a rollout. stage is 0 for waves and hooks, 1 for the objects that are only
// waited for, and 2 for those to delete. order is the apply-order. The title of a wave is empty.
type position struct {
	stage, order int
	title        string
}

func (p position) compare(other position) int {
	return cmp.Or(
		cmp.Compare(p.stage, other.stage),
		cmp.Compare(p.order, other.order),
		// Hooks run before the wave of their order, so the empty title comes last.
		cmp.Compare(other.title, p.title),
	)
}

// positionOf returns the place of an object in a rollout. The order of the cases matters when the whole component is
// deleted: an object that it only waits for stays, and a hook is deleted like any other object.
func positionOf(rec *record.Record, o Object) position {
	switch {
	case o.Phase == health.PhaseAwaited:
		return position{stage: 1, title: awaitedTitle}
	case isToBeDeleted(rec, o.Item):
		return position{stage: 2, title: deletedTitle}
	case o.Item.Hook:
		return position{order: o.Item.ApplyOrder, title: hooksTitle}
	}
	return position{order: o.Item.ApplyOrder}
}

// isToBeDeleted reports whether a destroy or a prune is removing an object, or is about to.
func isToBeDeleted(rec *record.Record, item *record.Item) bool {
	return rec.Phase == record.Deleting || item.Phase == record.DeletionScheduled || item.Phase == record.ItemDeleting
}

// objectOf adds to the report about an object how far the rollout has come with it, and its pods.
func objectOf(
	rec *record.Record, reported health.ObjectReport, ownerLabels component.OwnerLabels,
	descendants *diagnosis.Descendants,
) Object {
	o := Object{ObjectReport: reported}
	item := reported.Item

	// The order matters. The readiness of an object only counts if it stays, and if the apply has written it. A
	// rejected object is unwritten, too, but its state says why.
	switch {
	case reported.Phase != health.PhaseAwaited && isToBeDeleted(rec, item):
		// A prune or a destroy removes the object, unless the component only waits for it. One that belongs to another
		// owner leaves the component without being deleted. A terminating one keeps its reported state.
		o.Done = o.Live == nil || item.OwnedByOthers
		if o.Done {
			o.State = "Removed"
			o.Message = ""
		} else if o.Live.GetDeletionTimestamp() == nil {
			o.State = "Scheduled"
			o.Message = ""
			o.Scheduled = true
		}
	case rec.Phase == record.Error && rec.Reason != record.ReasonRolledBack && rec.Rejections[item.ID.String()] != "":
		// The API server has refused the write. After a rollback, the state of the former object counts instead.
		o.State = StateRejected
		o.Message = ""
		o.Scheduled = true
	case rec.Phase != record.Ready && isUnwritten(item, reported, ownerLabels):
		// The apply has not got to this object yet. Once the record is Ready, no write is outstanding.
		o.State = "Scheduled"
		o.Message = ""
		o.Scheduled = true
	default:
		// Scaling is good for the health, but a rollout waits for all replicas.
		o.Done = o.Health.Good() && o.Health != health.Scaling
	}

	// The pods of an object that the run has not got to yet say nothing about this rollout.
	if o.Live != nil && descendants != nil && !o.Scheduled {
		o.Pods = podsOf(descendants.PodsOf(o.Live.GetUID()))
	}
	return o
}

// isUnwritten reports whether an object is still that of the former revision. An apply only saves the
// record after each wave, so the digest on the object has to tell.
func isUnwritten(item *record.Item, reported health.ObjectReport, ownerLabels component.OwnerLabels) bool {
	if item.Phase != record.Scheduled {
		return false
	}
	if reported.Live == nil || item.OwnedByOthers {
		// There is no digest to compare. An object of others counts as written if it exists.
		return reported.Live == nil
	}
	if operators.CopiesAnnotationsToPods(item.ID.GroupKind()) && item.Digest != "" {
		// The provider never updates the digest on a Gateway, for example, because that would restart its pods. So
		// after the first write, which gives the item a digest, the object does not tell whether it is written. If it
		// is ready, that may be the former revision, so it counts as unwritten. Any other state is worth showing.
		return reported.State == string(status.Ready)
	}

	// The record still has the former digest. An object without one has not been adopted yet.
	digest := ownerLabels.DigestOf(reported.Live)
	return digest == item.Digest || digest == ""
}

// lease is what is known about the Lease with which a run locks a component.
type lease int

const (
	// leaseUnknown means that the Lease cannot be read, as when the user lacks the permission.
	leaseUnknown lease = iota
	leaseAbsent
	leaseHeld
	// leaseExpired means that the holder has stopped to renew the Lease.
	leaseExpired
)

// rolledBack is the [Snapshot.Cause] of an apply that has failed during the watch, and has left a ready record.
const rolledBack = "The apply has failed, and was rolled back."

// judge sets the result and its cause. first is the record at the beginning of a watch.
func (s *Snapshot) judge(first *record.Record, leaseState lease) {
	rec := s.Record
	objects := s.Objects()
	// A suspended component stays Pending, although no run is at work.
	unfinished := rec.Phase != record.Ready && rec.Phase != record.Error && rec.Reason != record.StatusSuspended

	// The record decides before the objects do: a running apply may still repair a failed object, and all
	// objects can be ready after a failed apply.
	switch {
	case unfinished && leaseState == leaseExpired:
		// The run was killed.
		s.Result = Failed
		s.Cause = "The run" + record.HeldBy(rec) + " has stopped without a result."
	case unfinished && (leaseState != leaseAbsent || rec.Phase == record.Processing):
		// A run holds the Lease, or nobody can tell. The phase Processing counts even without a Lease, because an apply
		// runs without one if it lacks the permission for Leases.
		s.Result = Running
	case unfinished || rec.Phase == record.Error:
		// Without a Lease, an unfinished run has given up, for example the wait for a dependency.
		s.Result = Failed
		s.Cause = "The last run has ended with " + rec.Reason + "."
	case rec.Counts.Errors > first.Counts.Errors:
		// A rollback has restored the former phase, so only the counter shows the failure.
		s.Result = Failed
		s.Cause = rolledBack
	case rec.Counts.Applies < first.Counts.Applies:
		// An apply that was running when the watch began had already counted itself. It has put the former record back,
		// with the lower count.
		s.Result = Failed
		s.Cause = "The apply has ended before it changed an object."
	case slices.ContainsFunc(objects, s.endsWait):
		s.Result = Failed
	case slices.ContainsFunc(objects, func(o Object) bool { return !o.Done }):
		s.Result = Waiting
	default:
		s.Result = Ready
	}
}

// endsWait reports whether an object has failed, unless the last apply came later and may have corrected the cause.
// As in an apply, Kubernetes' default progress deadline does not count.
func (s *Snapshot) endsWait(o Object) bool {
	if o.Done || o.State != string(status.Failed) || status.FailedBefore(o.Live, s.Record.Updated) {
		return false
	}
	if o.Live == nil || !status.MissedProgressDeadline(o.Live, status.Result{State: status.Failed, Message: o.Message}) {
		return true
	}

	manifest, _ := o.Item.Sent() // An object that was never applied has none.
	return !status.HasDefaultProgressDeadline(manifest, o.Live)
}
