package check

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// upgrade is what an apply brings a component to. The revision counts changes of the manifests, and the generation
// those of source and inputs. The digest of a hook's object contains both numbers.
type upgrade struct {
	revision   int64
	generation int64
}

// markStaleHooks notes the live objects of due hooks that are older than the upgrade, so that these hooks run.
//
// Usually the digest tells that. But after the restore of an older backup, the upgrade repeats the revision of an
// earlier one, whose finished migration Job still exists and has the same digest.
//
// The mark is an inventory entry with the object's UID and without a digest. The first write of the record stores
// it, so it also holds after an apply that ends before the hook. It never matches the Job that the hook creates.
func markStaleHooks(ownerLabels component.OwnerLabels, base record.Baseline, next upgrade, changes []*decide.Change) {
	if !base.HasOwnRecord() {
		return // Only the record of an earlier apply can prove that a hook has not started.
	}

	for _, change := range changes {
		isDueHook := change.Hook != nil && change.HookStep.Rerun
		isOurs := change.Live != nil && ownerLabels.OwnerOf(change.Live).Hash == base.Owner.Hash
		if !isDueHook || !isOurs || !next.isNewFor(change, base.Record) {
			continue
		}

		item := record.ItemOf(change.Want)
		item.Phase = record.Scheduled
		if change.Recorded != nil {
			item = *change.Recorded
		}
		item.UID = change.Live.GetUID()
		item.Digest = ""
		change.Recorded = &item
	}
}

// isNewFor reports whether a record proves that a hook has not started in this upgrade. An apply stores both
// numbers before it runs the first hook.
func (u upgrade) isNewFor(hook *decide.Change, rec *record.Record) bool {
	if u.revision > rec.Revision {
		return true
	}

	// An input that changes no manifest begins a new generation, but no revision. That repeats only the hooks that run
	// at upgrades, which have this policy. An install hook that a killed apply has finished must not run again.
	followsInputs := hook.Policies.Reconcile == component.ReconcileOnObjectOrComponentChange
	return followsInputs && u.generation != rec.HookRun.Generation
}

// isStaleHook reports whether the live object of a change is one that [markStaleHooks] has noted.
func isStaleHook(change *decide.Change) bool {
	item := change.Recorded
	if change.Hook == nil || change.Live == nil || item == nil {
		return false
	}
	return item.Digest == "" && item.UID == change.Live.GetUID()
}
