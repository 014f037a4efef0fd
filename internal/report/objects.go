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
	before, after attributes
	change        overview.Change
	// labels collects the changed version labels, such as helm.sh/chart, so that those of all objects take one line.
	labels overview.Labels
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
	if verb := overview.ParseEntry(entryBefore).Verb; verb == overview.Drifted || verb == overview.Missing {
		o.Drift = verb.String()
	}

	_, stays := after.Objects[id]
	_, existed := before.Objects[id]
	entryUnknown := isMarked(r.Change.AfterUnknown, "changes", id)
	replaced := actionOf(r.Change.Actions) == "replace"

	// The unknown cases come first: the plan's JSON omits unknown values, so such an object would look removed.
	switch {
	case isMarked(r.Change.AfterUnknown, "objects", id), entryUnknown && existed && !replaced:
		// The plan does not know the object's content, or does not know whether an existing object changes. The latter
		// does not matter if the component is replaced, because that recreates the object in any case.
		o.Action = actionUnknown
		return o
	case entryUnknown && !existed:
		// Only the apply can tell whether the new object exists already, as in a cluster that the run creates.
		o.Action = "create or adopt"
	case slices.Contains(r.change.Staying, id):
		// The object is orphaned. It also counts as removed, so this must precede that case.
		o.Action = actionLeave
		return o
	case slices.Contains(r.change.Gone, id):
		// Only the state loses the object, although it counts as removed.
		return o
	case isRemoved(entryAfter, stays):
		o.Action = removalAction(entryBefore, entryAfter, existed)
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

	o.Fields = append(r.changedFields(id), removedEditFields(r.change.RemovedEdits[id])...)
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
	// The paths of an entry have all keys.
	if !hidesKey(r.change.Privacy(o.ID), r.before.Objects[o.ID], r.after.Objects[o.ID]) {
		o.Summary = entry.Fields
	}
	o.Restarts = restartedPods(entry)
}

// changedFields returns the changed fields of an object. Those of a deleted one are only its permissions.
func (r *comparison) changedFields(id string) []Field {
	before := r.before.Objects[id]
	after := r.after.Objects[id]
	privacy := r.change.Privacy(id)
	if r.isObjectSensitive(id) || r.after.Objects == nil {
		// Objects is nil in a destroy, and if the plan knows the content of no object.
		return nil
	}

	// For a role or binding, what it gains and loses replaces the diff of its rules and subjects. same means that these
	// are only written differently, which cannot be said of a deleted or new object.
	permissions := r.change.Permissions(id)
	if after == "" {
		return permissionFields(permissions, false)
	}
	changes, same := permissions.Without(compareObjects(before, after, privacy))
	if before == "" {
		// The object is new.
		return append(permissionFields(permissions, false), inOneList(fieldsOf(changes, privacy))...)
	}

	fields := fieldsOf(r.labels.Without(changes, privacy), privacy)
	r.quoteLongTexts(id, changes, fields)
	for i, field := range fields {
		// "objects" has only the digest of a CRD's schema, but "details" has said which of its fields change.
		if schema, known := r.change.SchemaAt(id, field.Path); known {
			fields[i].Lines = contextLines(schema.Brief()...)
		}
	}
	return append(permissionFields(permissions, same), fields...)
}

// isRemoved reports whether an object is not part of its component after the apply. stays means that "objects" still
// has it. Otherwise it has no entry in "changes" either, or the reconcile policy "absent" keeps it out of the cluster.
func isRemoved(entryAfter string, stays bool) bool {
	return (entryAfter == "" && !stays) || entryAfter == overview.KeptAbsent.String()
}

// removalAction returns the action for an object that is not part of its component after the apply. existed means that
// "objects" had it before. It is empty if nothing is deleted, as for an object that was only waited for.
func removalAction(entryBefore, entryAfter string, existed bool) string {
	// The refresh has found an object that the reconcile policy "absent" keeps out of the cluster.
	hasReturned := entryBefore == overview.Present.String() && entryAfter == overview.KeptAbsent.String()
	switch {
	case existed, overview.ParseEntry(entryBefore).Verb.Postpones(), hasReturned:
		// The second case is an object that an earlier apply has kept, because running pods still needed it.
		return "delete"
	case entryAfter == overview.KeptAbsent.String() && entryBefore != entryAfter:
		// The policy "absent" is new, so no refresh has looked for the object yet.
		return "delete if present"
	}
	return ""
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
