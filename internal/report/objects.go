package report

import (
	"cmp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// comparison describes the objects of one component, from its attributes before and after the apply. "objects" has the
// JSON of each object. "changes" has an entry for each, such as "updated (2): .spec.replicas".
type comparison struct {
	resourceChange
	hiding
	before, after attributes
	facts         facts
	change        overview.Change
	// labels collects the changed version labels, such as helm.sh/chart, so that those of all objects take one line.
	labels overview.Labels
	// inputsBefore and inputsAfter have the inputs without a mark, by name. They are nil until a field needs them.
	inputsBefore, inputsAfter map[string][]string
	// lacksInput means that a field comes from an input that the report cannot show.
	lacksInput bool
}

// touchedObjects returns the objects that the apply touches. Deleted objects come first.
func (r *comparison) touchedObjects() []Object {
	var objects []Object
	for _, id := range r.objectIDs(r.before, r.after) {
		if o := r.describeObject(id); o.Action != "" {
			objects = append(objects, o)
		}
	}
	slices.SortStableFunc(objects, func(a, b Object) int { return cmp.Compare(rankOf(a.Action), rankOf(b.Action)) })
	return objects
}

// describeObject describes what happens to one object. The action is empty if nothing happens.
func (r *comparison) describeObject(id string) Object {
	o := Object{ID: id}
	before := r.before
	after := r.after
	entryBefore := before.Changes[id]
	entryAfter := after.Changes[id]
	o.Drift = driftOf(entryBefore)

	_, stays := after.Objects[id]
	_, existed := before.Objects[id]
	entryUnknown := isMarked(r.Change.AfterUnknown, "changes", id)
	isKeptAbsent := entryAfter == overview.KeptAbsent.String()
	replaced := actionOf(r.Change.Actions) == "replace"

	// The unknown cases come first: the plan's JSON omits unknown values, so such an object would look removed.
	switch {
	case isMarked(r.Change.AfterUnknown, "objects", id), entryUnknown && existed && !replaced:
		// The plan does not know the object's content, or does not know whether an existing object changes. The latter
		// does not matter if the component is replaced, because that recreates the object in any case.
		o.Action = actionUnknown
		if !r.isDescribed(id) {
			return o
		}
	case entryUnknown && !existed:
		// Only the apply can tell whether the new object exists already, as in a cluster that the run creates.
		o.Action = "create or adopt"
	case slices.Contains(r.change.Staying, id):
		o.Action = actionLeave
		return o
	case slices.Contains(r.change.Deleted, id), isKeptAbsent && entryBefore == overview.Present.String():
		// In the second case, the refresh has found an object that the reconcile policy "absent" keeps out of the cluster.
		o.Action = "delete"
	case isKeptAbsent && entryBefore != entryAfter:
		// The policy "absent" is new, so no refresh has looked for the object yet.
		o.Action = "delete if present"
	case isKeptAbsent, entryAfter == "" && !stays:
		// Only the state loses the object, as one that was waited for, or that is already gone.
		return o
	case existed && stays && replaced:
		// Terraform deletes the whole component, and creates it again.
		o.Action = "recreate"
	case entryBefore == entryAfter && before.Objects[id] == after.Objects[id]:
		return o
	case entryBefore == entryAfter:
		// Only version labels change, for which an object keeps its entry in "changes".
		o.Action = "update"
		o.Summary = onlyLabels
	default:
		r.describeEntry(&o, overview.ParseEntry(entryAfter))
	}
	return r.withFields(o)
}

// driftOf returns what an entry of the state says about changes outside Terraform; empty for none.
func driftOf(entry string) string {
	if verb := overview.ParseEntry(entry).Verb; verb == overview.Drifted || verb == overview.Missing {
		return verb.String()
	}
	return ""
}

// withFields returns an object with its changed fields.
func (r *comparison) withFields(o Object) Object {
	o.Fields = append(r.changedFields(o.ID), removedEditFields(r.change.RemovedEdits[o.ID])...)
	if slices.ContainsFunc(o.Fields, Field.hidesKey) {
		o.Summary = "" // The paths of an entry have all keys.
	}
	if o.IsAdopted() {
		// A saved plan lacks the live object, so the fields are the manifest, and no additions.
		removeSigns(o.Fields)
	}
	return o
}

// describeEntry adds to an object what its new entry in "changes" says.
func (r *comparison) describeEntry(o *Object, entry overview.Entry) {
	if entry.Verb == overview.Recreated && r.change.OnlyRunsAgain(o.ID) {
		entry.Verb = overview.RanAgain // Helm, too, creates the ServiceAccount of a hook anew for each run.
	}
	// A verb without words of its own, as from a newer provider, is printed as it is.
	o.Action = cmp.Or(entry.Verb.Action(), entry.Verb.String())
	o.Summary = entry.Fields
	o.Restarts = restartedPods(entry)
}

// restartedPods returns the pods that an entry of "changes" restarts, such as "3 pods", or "" for none. If the restart
// is not sure, it returns "up to 3 pods", or "its pods if necessary" without a number.
func restartedPods(entry overview.Entry) string {
	switch {
	case entry.Restart != overview.RestartPossible:
		return entry.Pods
	case entry.Pods == "its pods":
		return entry.Pods + ifNecessary
	}
	return upTo + entry.Pods
}

// actionUnknown is the action of an object whose content is known only after apply.
const actionUnknown = "known after apply"

// actionsByRisk lists the actions that reviewers should see first.
var actionsByRisk = []string{
	"delete", "delete if present", actionLeave, "recreate", "update or recreate", "run again", actionUnknown,
	"adopt", "patch", "update", "create or adopt", "create",
}

// rankOf returns the place of an action in actionsByRisk. All other actions come last.
func rankOf(action string) int {
	if i := slices.Index(actionsByRisk, action); i >= 0 {
		return i
	}
	return len(actionsByRisk)
}
