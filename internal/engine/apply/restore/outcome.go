package restore

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Outcome is what a rollback has achieved.
type Outcome struct {
	backup *record.Backup
	// former are the objects that existed before the update, added are those that did not.
	former []*formerObject
	added  []*addedObject
	// patched are the objects of others whose patch is as before the update again.
	patched []*formerObject

	// unready are the restored objects that are not ready again, with the reason.
	unready []string
	// waitInterrupted means that an interruption has ended the wait for the restored objects.
	waitInterrupted bool
	// unfinished is the reason why a later apply has to continue; nil if nothing is left to do.
	unfinished error
}

// IsFinished reports whether the backup is no longer needed.
func (r *Outcome) IsFinished() bool { return r.unfinished == nil }

// restoredRecord returns the record after the rollback. After a complete rollback, this is the
// record from before the update. Objects that the rollback could not restore or delete keep their
// new items.
func (r *Outcome) restoredRecord(failed *record.Record) *record.Record {
	if r.unfinished != nil {
		return r.unfinishedRecord(failed)
	}

	// Some of the failed update remains: its number, the namespaces that it has created, and the values that it has
	// generated. The backup exists until this record is saved.
	rec := *r.backup.Record
	rec.Applies = failed.Applies
	rec.Holder = failed.Holder
	rec.ProviderVersion = failed.ProviderVersion
	rec.HasBackup = true
	rec.Namespaces = failed.Namespaces
	rec.Generated = generated.ValuesAfterRollback(rec.Generated, failed.Generated)
	rec.HelmGeneratedFields = generated.FieldsAfterRollback(rec.HelmGeneratedFields, failed.HelmGeneratedFields)
	rec.Inventory = slices.Clone(rec.Inventory)
	rec.MaskedValues = cloneMaskedValues(rec.MaskedValues)

	for _, o := range r.former {
		switch item := rec.Find(o.change.ID); {
		case item == nil:
			// The former record lacks the object, for example because the update was to adopt it.
		case o.ended:
			// The Job counts as done. So its absence is no drift, and it only runs again if its manifest changes.
			item.Phase = record.Completed
		case o.recreated:
			item.UID = o.live.GetUID()
		}
		if !o.settled {
			// The object may still have the content of the update.
			copyItem(failed, &rec, o.original.Key)
		}
	}

	for _, item := range failed.Inventory {
		// Undo has the values that return when a patch is removed. Each write of a patch reads them again, because the
		// object's owner may have changed them. So the current Undo replaces that from before the update.
		if item.IsPatch && rec.Find(item.ID) != nil {
			rec.Find(item.ID).Undo = item.Undo
		}
	}

	// An added object that stays must be in the inventory, so that a later prune or destroy finds it.
	for _, o := range r.added {
		if o.exists && !o.deleted {
			copyItem(failed, &rec, o.item.Key)
		}
	}

	// The component is only Ready again if it was before, and if all its objects are restored and ready. After an
	// interruption, the latter is unknown.
	switch {
	case r.waitInterrupted:
		rec.Phase = record.Error
		rec.Reason = record.ReasonInterrupted
	case rec.Phase != record.Ready, len(r.unready) > 0, r.countUnrestored() > 0:
		rec.Phase = record.Error
		rec.Reason = record.ReasonRolledBack
	}
	return &rec
}

// unfinishedRecord returns the record of the failed update, with the former items of the objects
// that are restored already.
func (r *Outcome) unfinishedRecord(failed *record.Record) *record.Record {
	rec := *failed
	rec.Phase = record.Error
	rec.Reason = record.ReasonRollingBack
	rec.Inventory = slices.Clone(rec.Inventory)
	rec.MaskedValues = cloneMaskedValues(rec.MaskedValues)

	for _, o := range r.former {
		// A Job that the rollback has deleted does not exist in its former version, so it keeps the new item.
		if o.settled && !o.ended {
			copyItem(r.backup.Record, &rec, o.original.Key)
		}
	}
	return &rec
}

// cloneMaskedValues returns a copy that is never nil, so that [copyItem] can write to it.
func cloneMaskedValues(leaves map[string]map[string]record.MaskedValue) map[string]map[string]record.MaskedValue {
	if leaves == nil {
		return map[string]map[string]record.MaskedValue{}
	}
	return maps.Clone(leaves)
}

// copyItem copies what one record says about an object to another one.
func copyItem(from, to *record.Record, key string) {
	item := from.Keys()[key]
	if item == nil {
		return
	}

	to.Inventory = slices.DeleteFunc(to.Inventory, func(old record.Item) bool { return old.ID == item.ID })
	to.Inventory = append(to.Inventory, *item)

	delete(to.MaskedValues, key)
	if leaves := from.MaskedValues[key]; leaves != nil {
		to.MaskedValues[key] = leaves
	}
}

// countUnrestored counts the objects that could not be restored.
func (r *Outcome) countUnrestored() int {
	refused := 0
	for _, o := range r.former {
		if !o.settled {
			refused++
		}
	}
	return refused
}

// State returns the state for the record after the rollback. Objects that the rollback could not
// restore or delete get the state JSON of the failed update.
func (r *Outcome) State(rec *record.Record) record.State {
	// The maps of the backup are nil if the component had no objects, and maps.Clone would keep that.
	objects := maps.Collect(maps.All(r.backup.Objects))
	changes := maps.Collect(maps.All(r.backup.Changes))
	before := r.backup.Record.Keys()
	for _, item := range rec.Inventory {
		was := before[item.Key]
		isFromFailedUpdate := was == nil || was.Planned != item.Planned
		// Planned is empty if the object was never applied.
		if item.Planned != "" && isFromFailedUpdate {
			objects[item.Key] = item.Planned
			changes[item.Key] = item.Changed
		}
	}

	return record.State{
		Objects:   objects,
		Changes:   changes,
		Status:    record.StatusOf(rec),
		Revision:  rec.Revision,
		Artifact:  component.Artifact(rec.Artifact),
		ChartInfo: rec.ChartInfo,
	}
}

// Report returns an error that lists what the rollback has done.
func (r *Outcome) Report(s *session.Access, name string) error {
	var restored, recreated, deleted, differs []string
	for _, o := range r.former {
		id := o.change.ID.String()
		// Problems come first, because a restored or recreated object can still differ. An object that
		// needed no write is not listed.
		switch {
		case o.err != nil:
			differs = append(differs, failureOf(s, o.change.ID, o.err))
		case !o.settled:
			differs = append(differs, id+": the rollback ran out of time")
		case o.difference != "":
			differs = append(differs, id+": "+o.difference)
		case o.recreated:
			recreated = append(recreated, id)
		case o.live != nil:
			restored = append(restored, id)
		}
	}
	for _, o := range r.added {
		switch {
		case o.deleted:
			deleted = append(deleted, o.item.ID.String())
		case o.whyStays != "":
			differs = append(differs, o.item.ID.String()+" stays: "+o.whyStays)
		}
	}
	for _, o := range r.patched {
		restored = append(restored, o.change.ID.String())
	}

	var lines []string
	add := func(title string, entries []string) {
		if len(entries) > 0 {
			slices.Sort(entries)
			lines = append(lines, " "+title, indented(entries), "")
		}
	}
	add("Restored:", restored)
	add("Recreated with their previous content:", recreated)
	add("Deleted, because the update had created them:", deleted)
	add("Different from before the update:", differs)
	add("Restored, but not ready yet:", r.unready)
	if len(lines) == 0 && r.unfinished == nil {
		lines = []string{" The update has not changed any objects.", ""}
	}

	return &fault.ComponentError{
		Title: r.title(name),
		Err:   fmt.Errorf("%s%s", strings.Join(append(lines, ""), "\n"), r.advice(s)),
	}
}

func (r *Outcome) title(name string) string {
	switch {
	case r.unfinished != nil:
		return fmt.Sprintf("The rollback of component %s is not finished", name)
	case r.countUnrestored() > 0:
		return fmt.Sprintf("Component %s was partly rolled back", name)
	}
	return fmt.Sprintf("Component %s was rolled back", name)
}

func (r *Outcome) advice(s *session.Access) string {
	if r.unfinished != nil {
		return fmt.Sprintf(" The rollback was interrupted: %s.\n The backup of the previous objects still exists. "+
			"Run terraform apply again to continue the update. "+
			"If the update fails again, the provider restores the same objects.",
			firstLine(s.Clean(r.unfinished.Error())))
	}
	return " The next plan shows the update again. Correct the cause before you apply it."
}

// firstLine returns the first line of an error without its punctuation. The lines below it are
// details and advice, which do not apply to a rollback.
func firstLine(text string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	return strings.TrimRight(line, ".:")
}

// mostListed is the number of objects that each part of the error lists.
const mostListed = 50

func indented(entries []string) string {
	return "   " + strings.Join(phrase.FirstLines(entries, mostListed), "\n   ")
}
