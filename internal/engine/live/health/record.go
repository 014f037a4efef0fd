package health

import "github.com/kubewave/terraform-provider-component/internal/engine/live/record"

// OfRecord returns what a record says about its component as a whole. It is empty if the last apply
// has succeeded, so that only the objects count.
func OfRecord(rec *record.Record) Word {
	// Suspension comes first, because its phase is Pending, which would count as a change in progress.
	switch {
	case rec.Reason == record.StatusSuspended:
		return Suspended
	case rec.Phase == record.Ready:
		return ""
	case rec.Phase == record.Error, rec.Phase == record.DeletionPending:
		// DeletionPending means that a destroy cannot begin, for example because other components depend on this one.
		return Failed
	default:
		return ofUnfinishedChange(rec)
	}
}

// ofUnfinishedChange returns the word for a change that is not finished. Installed means that the component was ready
// once.
func ofUnfinishedChange(rec *record.Record) Word {
	if rec.Installed {
		return Updating
	}
	return Creating
}
