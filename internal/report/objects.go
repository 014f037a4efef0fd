package report

import (
	"cmp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// comparison describes the objects of one component.
type comparison struct {
	resourceChange
	before, after attributes
	change        overview.Change
	labels        overview.Labels
}

// objects returns the objects that the apply touches. Deleted objects come first.
func (r *comparison) objects() []Object {
	var objects []Object
	for _, id := range r.ids(r.before, r.after) {
		if o := r.object(id); o.Action != "" {
			objects = append(objects, o)
		}
	}
	slices.SortStableFunc(objects, func(a, b Object) int { return cmp.Compare(rankOf(a.Action), rankOf(b.Action)) })
	return objects
}

// object describes what happens to one object. The action is empty if nothing happens.
func (r *comparison) object(id string) Object {
	o := Object{ID: id}
	before := r.before
	after := r.after
	was := before.Changes[id]
	is := after.Changes[id]
	if verb := overview.ParseEntry(was).Verb; verb == overview.Drifted || verb == overview.Missing {
		o.Drift = verb.String()
	}
	_, stays := after.Objects[id]
	_, existed := before.Objects[id]
	undecided := isMarked(r.Change.AfterUnknown, "changes", id)
	replaced := actionOf(r.Change.Actions) == "replace"
	switch {
	case isMarked(r.Change.AfterUnknown, "objects", id), undecided && existed && !replaced:
		o.Action = actionUnknown
		return o
	case undecided && !existed:
		o.Action = "create or adopt"
	case slices.Contains(r.change.Staying, id):
		o.Action = actionLeave
		return o
	case isRemoved(is, stays):
		o.Action = removal(was, is, existed)
	case existed && stays && replaced:
		o.Action = "recreate"
	case was == is && before.Objects[id] == after.Objects[id]:
		return o
	case was == is:
		// The attribute "changes" leaves out such objects.
		o.Action = "update"
		o.Summary = onlyLabels
	default:
		entry := overview.ParseEntry(is)
		if entry.Verb == overview.Recreated && r.change.OnlyRunsAgain(id) {
			entry.Verb = overview.RanAgain // Helm, too, creates the ServiceAccount of a hook anew for each run.
		}
		o.Action = cmp.Or(entry.Verb.Action(), entry.Verb.String())
		o.Summary = entry.Fields
		o.Restarts = restartedPods(entry)
	}
	o.Fields = r.fields(id)
	if o.IsAdopted() {
		removeSigns(o.Fields)
	}
	return o
}

// fields returns the changed fields of an object. Those of a deleted one are only its permissions.
func (r *comparison) fields(id string) []Field {
	before := r.before.Objects[id]
	after := r.after.Objects[id]
	privacy := r.change.Privacy(id)
	if r.hides(id) || r.after.Objects == nil {
		return nil
	}
	permissions := r.change.Permissions(id)
	if after == "" {
		return permissionFields(permissions, false)
	}
	changes, same := permissions.Without(compared(before, after, privacy))
	if before == "" {
		return append(permissionFields(permissions, false), inOneList(fieldsOf(changes, privacy))...)
	}
	fields := fieldsOf(r.labels.Without(changes, privacy), privacy)
	r.quoteLongTexts(id, changes, fields)
	for i, field := range fields {
		if schema, known := r.change.SchemaAt(id, field.Path); known {
			fields[i].Lines = notes(schema.Brief()...)
		}
	}
	return append(permissionFields(permissions, same), fields...)
}

// isRemoved reports whether an object is not part of its component after the apply, by its entry in "changes".
func isRemoved(after string, stays bool) bool {
	return (after == "" && !stays) || after == overview.KeptAbsent.String()
}

// removal returns the action for an object that has left its component. One that was only in "changes"
// was kept for pods, waited for, or kept absent.
func removal(before, after string, existed bool) string {
	hasReturned := before == overview.Present.String() && after == overview.KeptAbsent.String()
	switch {
	case existed, overview.ParseEntry(before).Verb.Postpones(), hasReturned:
		return "delete"
	case after == overview.KeptAbsent.String() && before != after:
		return "delete if present"
	}
	return ""
}

// restartedPods returns [Object.Restarts].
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

// byRisk lists the actions that reviewers should see first.
var byRisk = []string{
	"delete", "delete if present", actionLeave, "recreate", "update or recreate", "run again", actionUnknown,
	"adopt", "patch", "update", "create or adopt", "create",
}

func rankOf(action string) int {
	if i := slices.Index(byRisk, action); i >= 0 {
		return i
	}
	return len(byRisk)
}
